//! The results of a run.

#[derive(Default)]
pub struct Figures(Vec<String>);

impl Figures {
    /// Skips a value that JSON cannot represent.
    pub fn set(&mut self, name: &str, value: f64) {
        if value.is_finite() {
            self.0.push(format!("{name:?}: {value}"));
        }
    }

    pub fn note(&mut self, name: &str, text: &str) {
        self.0.push(format!("{name:?}: {text:?}"));
    }

    /// Sets `<name>_p50`, `<name>_p99` and `<name>_max`.
    pub fn spread(&mut self, name: &str, mut values: Vec<f64>) {
        values.sort_by(f64::total_cmp);
        let Some(last) = values.len().checked_sub(1) else { return };
        for (suffix, index) in [("p50", last / 2), ("p99", last * 99 / 100), ("max", last)] {
            self.set(&format!("{name}_{suffix}"), values[index]);
        }
    }

    pub fn print(&self) {
        println!("{{{}}}", self.0.join(", "));
    }
}
