//! The preset zlib dictionary for SPDY/3 header compression.

/// The first part of the dictionary. Each entry is prefixed with its length as a big-endian `u32`.
const NAMES: &str = "options,head,post,put,delete,trace,accept,accept-charset,accept-encoding,\
    accept-language,accept-ranges,age,allow,authorization,cache-control,connection,content-base,\
    content-encoding,content-language,content-length,content-location,content-md5,content-range,\
    content-type,date,etag,expect,expires,from,host,if-match,if-modified-since,if-none-match,if-range,\
    if-unmodified-since,last-modified,location,max-forwards,pragma,proxy-authenticate,\
    proxy-authorization,range,referer,retry-after,server,te,trailer,transfer-encoding,upgrade,\
    user-agent,vary,via,warning,www-authenticate,method,get,status,200 OK,version,HTTP/1.1,url,public,\
    set-cookie,keep-alive,origin";

/// The second part of the dictionary, included verbatim.
const REST: &str = "100101201202205206300302303304305306307402405406407408409410411412413414415416417\
    502504505203 Non-Authoritative Information204 No Content301 Moved Permanently400 Bad Request401 \
    Unauthorized403 Forbidden404 Not Found500 Internal Server Error501 Not Implemented503 Service \
    UnavailableJan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, Tue, Wed, Thu, Fri, Sat, \
    Sun, GMTchunked,text/html,image/png,image/jpg,image/gif,application/xml,application/xhtml+xml,\
    text/plain,text/javascript,publicprivatemax-age=gzip,deflate,sdchcharset=utf-8charset=iso-8859-1,\
    utf-,*,enq=0.";

/// Returns the complete dictionary.
pub fn bytes() -> Vec<u8> {
    let mut text = Vec::with_capacity(1_500);
    for name in NAMES.split(',') {
        text.extend_from_slice(&(name.len() as u32).to_be_bytes());
        text.extend_from_slice(name.as_bytes());
    }
    text.extend_from_slice(REST.as_bytes());
    text
}

#[cfg(test)]
mod tests {
    /// Computes Adler-32, which a zlib stream uses to identify its dictionary.
    fn checksum(bytes: &[u8]) -> u32 {
        let step = |(a, b): (u32, u32), byte: &u8| {
            let a = (a + u32::from(*byte)) % 65_521;
            (a, (b + a) % 65_521)
        };
        let (a, b) = bytes.iter().fold((1, 0), step);
        b << 16 | a
    }

    #[test]
    fn the_checksum_matches_the_one_clients_send() {
        assert_eq!(checksum(&super::bytes()), 0xe3c6_a7c2);
    }
}
