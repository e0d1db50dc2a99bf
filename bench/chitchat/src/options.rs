//! The command line.

use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};

pub struct Options {
    pub nodes: usize,
    pub keys: usize,
    pub changes: usize,
    pub joins: usize,
    pub interval: Duration,
    pub idle: Duration,
    pub writing: Duration,
    pub timeout: Duration,
}

impl Options {
    pub fn parse(mut words: impl Iterator<Item = String>) -> Result<Self> {
        let mut options = Self {
            nodes: 50,
            keys: 100,
            changes: 0,
            joins: 0,
            interval: Duration::from_secs(1),
            idle: Duration::ZERO,
            writing: Duration::ZERO,
            timeout: Duration::from_secs(60),
        };
        while let Some(name) = words.next() {
            let value = words.next().with_context(|| format!("{name} needs a value"))?;
            options.set(&name, &value).with_context(|| format!("invalid option {name} {value}"))?;
        }
        ensure!(
            options.nodes >= 2 && options.keys >= 1 && !options.interval.is_zero(),
            "--nodes must be at least 2, and --state-keys and --interval greater than zero"
        );
        Ok(options)
    }

    fn set(&mut self, name: &str, value: &str) -> Result<()> {
        let seconds = || anyhow::Ok(Duration::try_from_secs_f64(value.parse()?)?);
        match name {
            "--nodes" => self.nodes = value.parse()?,
            "--state-keys" => self.keys = value.parse()?,
            "--changes" => self.changes = value.parse()?,
            "--joins" => self.joins = value.parse()?,
            "--interval" => self.interval = seconds()?,
            "--idle" => self.idle = seconds()?,
            "--seconds" => self.writing = seconds()?,
            "--patience" => self.timeout = seconds()?,
            _ => bail!("no such option"),
        }
        Ok(())
    }
}
