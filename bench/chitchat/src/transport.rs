//! chitchat's UDP transport on a free loopback port, with a count of the bytes sent.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

use anyhow::{Context, Result};
use async_trait::async_trait;
use chitchat::ChitchatEnvelope;
use chitchat::transport::{RecvOutcome, SendOutcome, Socket, Transport, UdpSocket};

static SENT_BYTES: AtomicU64 = AtomicU64::new(0);

/// The UDP payload that all nodes have sent.
pub fn sent_bytes() -> f64 {
    SENT_BYTES.load(Ordering::Relaxed) as f64
}

/// Binds in advance, because a node's configuration must contain its port.
pub struct BoundTransport {
    pub address: SocketAddr,
    socket: Mutex<Option<UdpSocket>>,
}

impl BoundTransport {
    pub async fn bind() -> Result<Self> {
        let socket = UdpSocket::open((Ipv4Addr::LOCALHOST, 0).into()).await?;
        Ok(Self { address: socket.local_addr()?, socket: Mutex::new(Some(socket)) })
    }
}

#[async_trait]
impl Transport for BoundTransport {
    async fn open(&self, _address: SocketAddr) -> Result<Box<dyn Socket>> {
        let socket = self.socket.lock().unwrap().take().context("the socket is already in use")?;
        Ok(Box::new(CountingSocket(socket)))
    }
}

struct CountingSocket(UdpSocket);

#[async_trait]
impl Socket for CountingSocket {
    fn local_addr(&self) -> Result<SocketAddr> {
        self.0.local_addr()
    }

    async fn send(&mut self, to: SocketAddr, envelope: ChitchatEnvelope) -> Result<SendOutcome> {
        let outcome = self.0.send(to, envelope).await?;
        SENT_BYTES.fetch_add(outcome.num_bytes_sent as u64, Ordering::Relaxed);
        Ok(outcome)
    }

    async fn recv(&mut self) -> Result<RecvOutcome> {
        self.0.recv().await
    }
}
