//! exec and attach over WebSocket, where each message starts with its channel number.

use std::time::Duration;

use tokio::sync::mpsc::Receiver;

use super::protocol::Protocol;
use super::wire::{Gone, Wire};
use super::{ERRORS, OUTPUT, STATUS};
use crate::serve::host::{Open, Said};

/// How long a client gets to set up its channels before the first message.
///
/// Older versions of kubectl, such as 1.32, discard the messages that arrive earlier, and the protocol
/// has no signal that a client is ready (kubernetes/kubernetes#131203). A real node takes long enough
/// to start a command that this is rarely noticed, but a simulated command can end at once.
const CLIENT_SETUP_DELAY: Duration = Duration::from_millis(50);

/// Relays data in both directions until the command exits or the client disconnects. `wanted` are
/// the channels that the request asks for.
pub async fn run(
    open: Open,
    mut stream_output: Receiver<Said>,
    wanted: Vec<u8>,
    protocol: Protocol,
    mut wire: Wire,
) {
    tokio::time::sleep(CLIENT_SETUP_DELAY).await;

    // An empty message tells the client that the connection is established.
    let first = [OUTPUT, ERRORS].into_iter().find(|channel| wanted.contains(channel));
    if protocol.send(&mut wire, first.unwrap_or(STATUS), Vec::new()).await.is_ok()
        && carry(&open, &mut stream_output, protocol, &mut wire).await.is_ok()
    {
        drop(open);
        wire.close().await;
    }
}

/// Sends an error status on a connection whose stream couldn't be opened.
pub async fn refuse(status: Vec<u8>, protocol: Protocol, mut wire: Wire) {
    tokio::time::sleep(CLIENT_SETUP_DELAY).await;

    let payload = protocol.payload(STATUS, status).unwrap_or_default();
    if protocol.send(&mut wire, STATUS, payload).await.is_ok() {
        wire.close().await;
    }
}

async fn carry(
    open: &Open,
    stream_output: &mut Receiver<Said>,
    protocol: Protocol,
    wire: &mut Wire,
) -> Result<(), Gone> {
    loop {
        tokio::select! {
            message = wire.read() => {
                if let Some((channel, bytes)) = protocol.decode(&message?) {
                    open.feed(channel, &bytes);
                }
            }
            Some((_, pieces)) = stream_output.recv() => {
                for (channel, bytes) in pieces {
                    if let Some(payload) = protocol.payload(channel, bytes) {
                        protocol.send(wire, channel, payload).await?;
                    }
                    if channel == STATUS {
                        return Ok(());
                    }
                }
            }
        }
    }
}
