//! Runs terminal scripts against the simulated API server. Output recorded from the real kubectl is
//! kept verbatim.

mod change;
mod errors;
mod http;
mod line;
mod people;
mod read;
mod time;
mod world;
