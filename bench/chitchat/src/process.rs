//! The resource usage of this process.

/// User and system time.
pub fn cpu_seconds() -> f64 {
    // SAFETY: all zeros is a valid `rusage`, and the pointer is valid during the call.
    let usage = unsafe {
        let mut usage: libc::rusage = std::mem::zeroed();
        libc::getrusage(libc::RUSAGE_SELF, &mut usage);
        usage
    };
    let seconds = |time: libc::timeval| time.tv_sec as f64 + 1e-6 * time.tv_usec as f64;
    seconds(usage.ru_utime) + seconds(usage.ru_stime)
}

/// Returns NaN if /proc cannot be read.
pub fn resident_bytes() -> f64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let kib = status.split_whitespace().skip_while(|word| *word != "VmRSS:").nth(1);
    1024.0 * kib.and_then(|word| word.parse().ok()).unwrap_or(f64::NAN)
}
