//! curl and wget.

use crate::world::check;

#[test]
fn curl_flags_shape_the_request() {
    check(
        r#"
$ curl echo
GET echo/ []
$ curl -sk https://echo
GET echo/ AnyCertificate []
$ curl -I -H Host:busy web -o /dev/null -w '%{http_code}\n'
503
$ curl -XPOST -d x=1 echo
POST echo/ [x=1]
$ curl -X GET --data-raw @x echo
GET echo/ [@x]
$ curl -G -d a=1 --data-urlencode 'q=up == é&' echo/query
GET echo/query?a=1&q=up+%3D%3D+%C3%A9%26 []
$ curl -F name=web echo
POST echo/ [--------------------------d74496d66958873e|Content-Disposition: form-data; name="name"||web|--------------------------d74496d66958873e--|]
$ curl --version
curl 8.14.1 (x86_64-pc-linux-gnu)
$ curl echo:99999
curl: (3) URL rejected: Port number was not a decimal number between 0 and 65535
(exit 3)"#,
    );
}

#[test]
fn files_are_saved_and_uploaded() {
    check(
        r#"
$ curl -sSfo out http://echo/a -m 3
$ curl -d @out echo
POST echo/ [GET echo/a []]
$ wget http://echo
Connecting to echo
saving to 'index.html'
'index.html' saved
$ curl -T index.html echo/copy
PUT echo/copy [GET echo/ []
]
$ curl -F file=@missing echo
curl: option -F: error encountered when reading a file
(exit 26)"#,
    );
}

#[test]
fn wget_fetches_each_url_and_checks_certificates() {
    check(
        r#"
$ wget -qO- echo/a https://echo/b
GET echo/a []
GET echo/b Public []
$ wget -qO- busy
wget: server returned error: HTTP/1.1 503 Service Unavailable
(exit 1)"#,
    );
}

#[test]
fn curl_reports_its_own_time_limit() {
    check(
        r#"
$ curl -m2 dropped
curl: (28) Connection timed out after 2000 milliseconds
(exit 28)
$ curl -m0 dropped
curl: (28) Connection timed out after 30000 milliseconds
(exit 28)
$ curl --max-time=0.5 slow
curl: (28) Operation timed out after 500 milliseconds with 0 bytes received
(exit 28)
$ curl --connect-timeout=1 slow
late"#,
    );
}

#[test]
fn curl_retries_transient_errors() {
    check(
        r#"
$ curl -f --retry 1 busy
curl: (22) The requested URL returned error: 503
curl: (22) The requested URL returned error: 503
(exit 22)"#,
    );
}
