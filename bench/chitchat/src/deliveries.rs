//! Records when each write reaches 99 % of the other nodes.

use std::collections::HashMap;
use std::time::Instant;

struct Write {
    at: Instant,
    readers: usize,
}

pub struct Deliveries {
    quorum: usize,
    /// The timed writes that have not reached the quorum, by their value, which is unique.
    pending: HashMap<String, Write>,
    latencies_ms: Vec<f64>,
    total: u64,
}

impl Deliveries {
    pub fn new(nodes: usize) -> Self {
        Self {
            quorum: ((nodes - 1) * 99).div_ceil(100),
            pending: HashMap::new(),
            latencies_ms: Vec::new(),
            total: 0,
        }
    }

    pub fn start_timing(&mut self, value: &str) {
        self.pending.insert(value.to_owned(), Write { at: Instant::now(), readers: 0 });
    }

    pub fn on_delivery(&mut self, value: &str) {
        self.total += 1;
        let Some(write) = self.pending.get_mut(value) else { return };
        write.readers += 1;
        if write.readers == self.quorum {
            self.latencies_ms.push(1000.0 * write.at.elapsed().as_secs_f64());
            self.pending.remove(value);
        }
    }

    /// Counts each reader of each write, timed or not.
    pub fn total(&self) -> f64 {
        self.total as f64
    }

    pub fn pending(&self) -> usize {
        self.pending.len()
    }

    /// Returns the latencies since the last call, and forgets the pending writes.
    pub fn take_latencies_ms(&mut self) -> Vec<f64> {
        self.pending.clear();
        std::mem::take(&mut self.latencies_ms)
    }
}
