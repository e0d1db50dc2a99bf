//! The phases of a run, in the same order and with the same timing as bench/ours/state_run.cc.

use std::time::Duration;

use anyhow::Result;
use tokio::time::{Instant, sleep, sleep_until};

use crate::cluster::{Cluster, VALUE_BYTES};
use crate::figures::Figures;
use crate::options::Options;
use crate::process::{cpu_seconds, resident_bytes};
use crate::transport::sent_bytes;

const POLL_PERIOD: Duration = Duration::from_millis(2);
const CHANGE_PERIOD: Duration = Duration::from_millis(230); // no multiple of a gossip interval
const JOIN_PAUSE: Duration = Duration::from_millis(500);
const WARM_UP: Duration = Duration::from_secs(2);

struct Usage {
    at: Instant,
    cpu_seconds: f64,
    bytes: f64,
}

impl Usage {
    fn now() -> Self {
        Self { at: Instant::now(), cpu_seconds: cpu_seconds(), bytes: sent_bytes() }
    }
}

pub struct Run {
    options: Options,
    resident_before: f64,
    cluster: Cluster,
    figures: Figures,
}

impl Run {
    pub fn new(options: Options) -> Self {
        Self {
            resident_before: resident_bytes(),
            cluster: Cluster::new(&options),
            figures: Figures::default(),
            options,
        }
    }

    pub async fn measure(mut self) -> Result<Figures> {
        if self.start().await? {
            self.idle().await;
            self.cluster.subscribe().await;
            self.changes().await;
            self.writing().await;
            self.joins().await?;
        }
        Ok(self.figures)
    }

    /// Returns whether the cluster converged.
    async fn start(&mut self) -> Result<bool> {
        let nodes = self.options.nodes;
        let begin = Instant::now();
        for node in 0..nodes {
            sleep_until(begin + self.options.interval.mul_f64(node as f64 / nodes as f64)).await;
            self.cluster.start_node().await?;
        }
        if !self.converge(begin).await {
            self.figures.note("failed", &format!("not converged in {}", self.timeout_text()));
            return Ok(false);
        }
        self.figures.set("start_s", begin.elapsed().as_secs_f64());
        Ok(true)
    }

    async fn idle(&mut self) {
        if self.options.idle.is_zero() {
            return;
        }
        sleep(3 * self.options.interval).await;
        let before = Usage::now();
        sleep(self.options.idle).await;
        self.report_usage("idle", &before);
        let per_node = (resident_bytes() - self.resident_before) / self.options.nodes as f64;
        self.figures.set("memory_bytes", per_node);
        self.figures.set("memory_ratio", per_node / self.cluster.payload_bytes());
    }

    async fn changes(&mut self) {
        for change in 0..self.options.changes {
            self.cluster.write((change + 1) % self.options.nodes, true).await;
            sleep(CHANGE_PERIOD).await;
        }
        self.report_latency("change_ms").await;
    }

    async fn writing(&mut self) {
        if self.options.writing.is_zero() {
            return;
        }
        let mut owner = 0;
        self.write_for(WARM_UP, &mut owner, false).await;
        let before = Usage::now();
        let delivered_before = self.cluster.deliveries().total();
        let writes = self.write_for(self.options.writing, &mut owner, true).await;
        let delivered = self.cluster.deliveries().total() - delivered_before;
        let node_seconds = self.report_usage("writing", &before);
        self.figures.set("writing_rate", writes as f64 / node_seconds);
        let bytes = sent_bytes() - before.bytes;
        self.figures.set("writing_overhead", bytes / (delivered * VALUE_BYTES as f64));
        self.report_latency("writing_ms").await;
    }

    /// The nodes write in turn, each once per second. Returns the number of writes.
    async fn write_for(&mut self, duration: Duration, owner: &mut usize, timed: bool) -> u32 {
        let begin = Instant::now();
        let period = Duration::from_secs(1) / self.options.nodes as u32;
        let mut writes = 0;
        while begin.elapsed() < duration {
            self.cluster.write(*owner, timed).await;
            *owner = (*owner + 1) % self.options.nodes;
            writes += 1;
            sleep_until(begin + writes * period).await;
        }
        writes
    }

    async fn joins(&mut self) -> Result<()> {
        if !self.converge(Instant::now()).await {
            self.figures.note("join_s", "not converged after the writes");
            return Ok(());
        }
        let mut seconds = Vec::new();
        for join in 0..self.options.joins {
            sleep(JOIN_PAUSE).await;
            let begin = Instant::now();
            self.cluster.start_node().await?;
            if !self.wait_for_maps(self.options.nodes + join, begin).await {
                self.report_timeout("join_s");
                return Ok(());
            }
            seconds.push(begin.elapsed().as_secs_f64());
        }
        self.figures.spread("join_s", seconds);
        Ok(())
    }

    /// Waits until each original node has everything. False on a timeout.
    async fn converge(&self, begin: Instant) -> bool {
        for reader in 0..self.options.nodes {
            if !self.wait_for_maps(reader, begin).await {
                return false;
            }
        }
        true
    }

    /// Waits until the reader has the current map of each original node. False on a timeout.
    async fn wait_for_maps(&self, reader: usize, begin: Instant) -> bool {
        let nodes = self.options.nodes;
        while self.cluster.current_maps(reader, nodes).await < nodes {
            if begin.elapsed() > self.options.timeout {
                return false;
            }
            sleep(POLL_PERIOD).await;
        }
        true
    }

    /// Returns the node-seconds since `before`.
    fn report_usage(&mut self, phase: &str, before: &Usage) -> f64 {
        let now = Usage::now();
        let node_seconds = (now.at - before.at).as_secs_f64() * self.options.nodes as f64;
        let cpu_ms = 1000.0 * (now.cpu_seconds - before.cpu_seconds);
        self.figures.set(&format!("{phase}_bytes"), (now.bytes - before.bytes) / node_seconds);
        self.figures.set(&format!("{phase}_cpu_ms"), cpu_ms / node_seconds);
        node_seconds
    }

    async fn report_latency(&mut self, name: &str) {
        let begin = Instant::now();
        while self.cluster.deliveries().pending() > 0 && begin.elapsed() < self.options.timeout {
            sleep(POLL_PERIOD).await;
        }
        let complete = self.cluster.deliveries().pending() == 0;
        let latencies = self.cluster.deliveries().take_latencies_ms();
        if complete {
            self.figures.spread(name, latencies);
        } else {
            self.report_timeout(name);
        }
    }

    fn report_timeout(&mut self, name: &str) {
        self.figures.note(name, &format!("over {}", self.timeout_text()));
    }

    fn timeout_text(&self) -> String {
        format!("{} s", self.options.timeout.as_secs())
    }
}
