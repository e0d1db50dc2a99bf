//! chitchat nodes in this process, and their maps.

use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use anyhow::Result;
use chitchat::{ChitchatConfig, ChitchatHandle, ChitchatId, ProtocolVersion, spawn_chitchat};

use crate::deliveries::Deliveries;
use crate::options::Options;
use crate::transport::BoundTransport;

pub const VALUE_BYTES: usize = 100;

fn key_of(index: usize) -> String {
    format!("key-{index:04}")
}

fn random_value() -> String {
    (0..VALUE_BYTES).map(|_| char::from(rand::random_range(b' '..=b'~'))).collect()
}

struct Node {
    handle: ChitchatHandle,
    version: u64,
}

pub struct Cluster {
    keys: usize,
    interval: Duration,
    nodes: Vec<Node>,
    deliveries: Arc<Mutex<Deliveries>>,
}

impl Cluster {
    pub fn new(options: &Options) -> Self {
        Self {
            keys: options.keys,
            interval: options.interval,
            nodes: Vec::new(),
            deliveries: Arc::new(Mutex::new(Deliveries::new(options.nodes))),
        }
    }

    /// Starts a node with a full map and the first node as its seed.
    pub async fn start_node(&mut self) -> Result<()> {
        let transport = BoundTransport::bind().await?;
        let seed = self.nodes.first().map(|node| node.handle.chitchat_id().gossip_advertise_addr);
        let name = format!("node-{}", self.nodes.len());
        let config = ChitchatConfig {
            chitchat_id: ChitchatId::new(name, 0, transport.address),
            cluster_id: "bench".to_owned(),
            gossip_interval: self.interval,
            listen_addr: transport.address,
            seed_nodes: seed.iter().map(ToString::to_string).collect(),
            failure_detector_config: Default::default(),
            marked_for_deletion_grace_period: Duration::from_secs(900),
            catchup_callback: None,
            extra_liveness_predicate: None,
            protocol_version: ProtocolVersion::V1,
        };
        let map = (0..self.keys).map(|index| (key_of(index), random_value())).collect();
        let handle = spawn_chitchat(config, map, &transport).await?;
        let version = handle.with_chitchat(|node| node.self_node_state().max_version()).await;
        self.nodes.push(Node { handle, version });
        Ok(())
    }

    /// Reports all later changes of other nodes' maps to `deliveries()`.
    pub async fn subscribe(&self) {
        for node in &self.nodes {
            let reader = node.handle.chitchat_id().clone();
            let deliveries = self.deliveries.clone();
            let chitchat = node.handle.chitchat();
            let subscription = chitchat.lock().await.subscribe_event("", move |event| {
                if *event.node != reader {
                    deliveries.lock().unwrap().on_delivery(event.value);
                }
            });
            subscription.forever();
        }
    }

    /// Replaces the value of the owner's next key.
    pub async fn write(&mut self, owner: usize, timed: bool) {
        let value = random_value();
        if timed {
            self.deliveries().start_timing(&value);
        }
        let node = &mut self.nodes[owner];
        let key = key_of(node.version as usize % self.keys);
        node.handle.with_chitchat(|chitchat| chitchat.self_node_state().set(&key, &value)).await;
        node.version += 1;
    }

    /// Counts the first `owners` nodes whose current map the reader holds.
    pub async fn current_maps(&self, reader: usize, owners: usize) -> usize {
        let chitchat = self.nodes[reader].handle.chitchat();
        let chitchat = chitchat.lock().await;
        let is_current = |owner: &&Node| {
            let copy = chitchat.node_state(owner.handle.chitchat_id());
            copy.is_some_and(|copy| copy.max_version() == owner.version)
        };
        self.nodes[..owners].iter().filter(is_current).count()
    }

    /// The size of the keys and values of all maps.
    pub fn payload_bytes(&self) -> f64 {
        (self.nodes.len() * self.keys * (key_of(0).len() + VALUE_BYTES)) as f64
    }

    pub fn deliveries(&self) -> MutexGuard<'_, Deliveries> {
        self.deliveries.lock().unwrap()
    }
}
