//! An upgraded connection that carries chunks of bytes, as WebSocket messages or as a raw stream.

use std::time::Duration;

use futures_util::{SinkExt as _, StreamExt as _};
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::protocol::frame::CloseFrame;
use tokio_tungstenite::tungstenite::protocol::frame::coding::CloseCode;
use tokio_tungstenite::tungstenite::protocol::{Role, WebSocketConfig};

/// Maximum size of a message from the client.
const MESSAGE_MAX: usize = 16 * 1024 * 1024;
/// The size of the read buffer.
const READ_BUFFER: usize = 32 * 1024;
/// How long to wait for the client to close its side.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(5);

type Io = TokioIo<Upgraded>;

pub enum Wire {
    Socket(Box<WebSocketStream<Io>>),
    Plain(Box<Io>),
}

/// The peer disconnected or violated the protocol.
pub struct Gone;

impl Wire {
    pub async fn new(upgraded: Upgraded, is_socket: bool) -> Wire {
        let io = TokioIo::new(upgraded);
        if !is_socket {
            return Wire::Plain(Box::new(io));
        }
        let mut config = WebSocketConfig::default();
        (config.max_message_size, config.max_frame_size) = (Some(MESSAGE_MAX), Some(MESSAGE_MAX));
        Wire::Socket(Box::new(
            WebSocketStream::from_raw_socket(io, Role::Server, Some(config)).await,
        ))
    }

    /// Reads the next chunk. This is cancel-safe.
    pub async fn read(&mut self) -> Result<Vec<u8>, Gone> {
        match self {
            Wire::Plain(io) => {
                let mut bytes = Vec::with_capacity(READ_BUFFER);
                match io.read_buf(&mut bytes).await {
                    Ok(1..) => Ok(bytes),
                    _ => Err(Gone),
                }
            }
            Wire::Socket(socket) => loop {
                match socket.next().await {
                    Some(Ok(Message::Binary(bytes))) => return Ok(bytes.into()),
                    Some(Ok(Message::Text(text))) => return Ok(text.as_bytes().to_vec()),
                    // The reply to a ping is sent with the next read or write.
                    Some(Ok(Message::Ping(_) | Message::Pong(_))) => {}
                    _ => return Err(Gone),
                }
            },
        }
    }

    /// Sends text, as a text message if the transport distinguishes them.
    pub async fn say(&mut self, text: &str) -> Result<(), Gone> {
        match self {
            Wire::Plain(_) => self.write(text.as_bytes().to_vec()).await,
            Wire::Socket(socket) => socket.send(Message::Text(text.into())).await.map_err(|_| Gone),
        }
    }

    pub async fn write(&mut self, bytes: Vec<u8>) -> Result<(), Gone> {
        match self {
            Wire::Plain(io) => {
                io.write_all(&bytes).await.map_err(|_| Gone)?;
                io.flush().await.map_err(|_| Gone)
            }
            Wire::Socket(socket) => {
                socket.send(Message::Binary(bytes.into())).await.map_err(|_| Gone)
            }
        }
    }

    /// Closes the connection and briefly waits for the peer, which could otherwise lose unread
    /// data.
    pub async fn close(mut self) {
        match &mut self {
            Wire::Plain(io) => drop(io.flush().await),
            Wire::Socket(socket) => {
                let frame = CloseFrame { code: CloseCode::Normal, reason: "".into() };
                let _ = (**socket).close(Some(frame)).await;
            }
        }
        let rest = async { while self.read().await.is_ok() {} };
        let _ = tokio::time::timeout(CLOSE_TIMEOUT, rest).await;
    }
}
