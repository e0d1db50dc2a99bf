//! Measures one chitchat cluster and prints one line of JSON. It is the counterpart of
//! `measure state` in bench/ours, with the same options and names. See bench/README.md.

mod cluster;
mod deliveries;
mod figures;
mod options;
mod process;
mod run;
mod transport;

fn main() -> anyhow::Result<()> {
    let options = options::Options::parse(std::env::args().skip(1))?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(run::Run::new(options).measure())?.print();
    std::process::exit(0) // freeing the replicas would only take time
}
