# Well-known demo applications. The format is documented in docs/reference/image-format.md.

- name: microservices-demo/frontend
  knownInputs: ["*"]
  size: 15M
  listens: [{port: 8080, from: [$PORT]}]
  startsIn: 400ms
  startupCpu: 200ms
  routes:
  - {path: /_healthz, body: ok}
  - path: /
    body: |
      <!DOCTYPE html>
      <html lang="en"><head><title>Online Boutique</title></head><body><h3>Hot Products</h3><p>Sunglasses, Tank Top, Watch, Loafers</p><a href="/cart">Cart</a></body></html>
    calls:
    - {name: currencies, url: "tcp://{{$CURRENCY_SERVICE_ADDR}}"}
    - {name: products, url: "tcp://{{$PRODUCT_CATALOG_SERVICE_ADDR}}"}
    - {name: cart, url: "{{$CART_SERVICE_ADDR}}/hipstershop.CartService/GetCart"}
    onFailure: {body: "{{=error}}"}
  - path: /cart
    body: |
      <!DOCTYPE html>
      <title>Online Boutique</title>
      <h3>Your shopping cart is empty!</h3>
      <a href="/">Continue Shopping</a>
    calls:
    - {name: currencies, url: "tcp://{{$CURRENCY_SERVICE_ADDR}}"}
    - {name: cart, url: "{{$CART_SERVICE_ADDR}}/hipstershop.CartService/GetCart"}
    - {name: shipping, url: "tcp://{{$SHIPPING_SERVICE_ADDR}}"}
    onFailure: {body: "{{=error}}"}
  texts:
    error: |
      <!DOCTYPE html>
      <title>Online Boutique</title>
      <h1>Uh, oh!</h1>
      <p>could not retrieve {{&@error}}</p>
  defaultResponse: ok

- name: microservices-demo/adservice
  knownInputs: ["*"]
  size: 100M
  listens: [{port: 9555, from: [$PORT]}]
  startsIn: 4s
  startupCpu: 2s
  defaultResponse: grpc

- name: microservices-demo/cartservice
  knownInputs: ["*"]
  size: 40M
  listens: [{port: 7070, from: [$PORT]}]
  startsIn: 900ms
  startupCpu: 450ms
  routes:
  - path: /hipstershop.CartService/GetCart
    body: "{}"
    calls: [{name: storage, url: "tcp://{{$REDIS_ADDR}}"}]
    onFailure: {body: "{{@error}}"}
  defaultResponse: grpc

- name: microservices-demo/checkoutservice
  knownInputs: ["*"]
  size: 12M
  listens: [{port: 5050, from: [$PORT]}]
  defaultResponse: grpc

- name: microservices-demo/currencyservice
  knownInputs: ["*"]
  size: 60M
  listens: [{port: 7000, from: [$PORT]}]
  startsIn: 900ms
  startupCpu: 450ms
  defaultResponse: grpc

- name: microservices-demo/emailservice
  aliases: [microservices-demo/recommendationservice]
  knownInputs: ["*"]
  size: 90M
  listens: [{port: 8080, from: [$PORT]}]
  startsIn: 1200ms
  startupCpu: 600ms
  defaultResponse: grpc

- name: microservices-demo/paymentservice
  aliases: [microservices-demo/shippingservice]
  knownInputs: ["*"]
  size: 60M
  listens: [{port: 50051, from: [$PORT]}]
  defaultResponse: grpc

- name: microservices-demo/productcatalogservice
  knownInputs: ["*"]
  size: 12M
  listens: [{port: 3550, from: [$PORT]}]
  defaultResponse: grpc

- name: microservices-demo/loadgenerator
  knownInputs: ["*"]
  size: 40M
  cmd: [loadgenerator]
  programs:
  - names: [loadgenerator]
    script: |
      echo "Starting Locust"
      trap 'exit 0' TERM
      while true; do
        fetch "http://${FRONTEND_ADDR:-frontend:80}/" || echo "GET / failed"
        sleep 2 & wait
      done

- name: examples-bookinfo-productpage-v1
  aliases: [istio/examples-bookinfo-productpage-v1]
  knownInputs: ["*"]
  size: 70M
  listens: [9080]
  startsIn: 900ms
  startupCpu: 450ms
  routes:
  - {path: /health, body: '{"status":"Product page is healthy"}'}
  - path: /productpage
    body: |
      <!DOCTYPE html>
      <html><head><title>Simple Bookstore App</title></head><body><h1>The Comedy of Errors</h1>
      <h2>Book Details</h2><p>{{&@details.author|Sorry, product details are currently unavailable for this book.}}</p>
      <h2>Book Reviews</h2><p>{{&@reviews.podname|Sorry, product reviews are currently unavailable for this book.}}</p>
      <p style="color:{{&@reviews.reviews.0.rating.color|transparent}}">★★★★★</p></body></html>
    calls:
    - {name: details, url: "{{$DETAILS_HOSTNAME|details}}:9080/details/0"}
    - {name: reviews, url: "{{$REVIEWS_HOSTNAME|reviews}}:9080/reviews/0"}
  - path: /
    body: |
      <!DOCTYPE html>
      <html><head><title>Simple Bookstore App</title></head><body><h3>Hello! This is a simple bookstore application</h3><a href="/productpage">Normal user</a></body></html>
  - {path: /api/v1/products/0/reviews, proxy: "http://reviews:9080/reviews/0"}
  - {path: /api/v1/products/0/ratings, proxy: "http://ratings:9080/ratings/0"}
  - {path: /api/v1/products, body: '[{"id": 0, "title": "The Comedy of Errors"}]'}
  - {path: "*", status: 404, body: Not Found}

- name: examples-bookinfo-details-v1
  aliases: [istio/examples-bookinfo-details-v1]
  knownInputs: ["*"]
  size: 60M
  listens: [9080]
  routes:
  - {path: /health, body: '{"status":"Details is healthy"}'}
  - path: "*"
    body: '{"id":0,"author":"William Shakespeare","year":1595,"type":"paperback","pages":200,"publisher":"PublisherA","language":"English"}'

- name: examples-bookinfo-ratings-v1
  aliases: [istio/examples-bookinfo-ratings-v1]
  knownInputs: ["*"]
  size: 60M
  listens: [9080]
  routes:
  - {path: /health, body: '{"status":"Ratings is healthy"}'}
  - {path: "*", body: '{"id":0,"ratings":{"Reviewer1":5,"Reviewer2":4}}'}

- name: examples-bookinfo-reviews-v1
  aliases: [istio/examples-bookinfo-reviews-v1]
  knownInputs: ["*"]
  size: 150M
  listens: [9080]
  startsIn: 4s
  startupCpu: 2s
  routes:
  - {path: /health, body: '{"status": "Reviews is healthy"}'}
  - path: "*"
    body: '{"id": "0","podname": "{{host}}","clustername": "null","reviews": [{"reviewer": "Reviewer1"},{"reviewer": "Reviewer2"}]}'

- name: examples-bookinfo-reviews-v2
  aliases: [istio/examples-bookinfo-reviews-v2]
  knownInputs: ["*"]
  size: 150M
  listens: [9080]
  startsIn: 4s
  startupCpu: 2s
  routes:
  - {path: /health, body: '{"status": "Reviews is healthy"}'}
  - path: "*"
    body: '{"id": "0","podname": "{{host}}","clustername": "null","reviews": [{"reviewer": "Reviewer1","rating": {"stars": 5, "color": "black"}},{"reviewer": "Reviewer2","rating": {"stars": 4, "color": "black"}}]}'
    calls: [{name: ratings, url: "{{$RATINGS_HOSTNAME|ratings}}:9080/ratings/0"}]
    onFailure:
      status: 200
      body: '{"id": "0","podname": "{{host}}","clustername": "null","reviews": [{"reviewer": "Reviewer1","rating": {"error": "Ratings service is currently unavailable"} }]}'

- name: examples-bookinfo-reviews-v3
  aliases: [istio/examples-bookinfo-reviews-v3]
  knownInputs: ["*"]
  size: 150M
  listens: [9080]
  startsIn: 4s
  startupCpu: 2s
  routes:
  - {path: /health, body: '{"status": "Reviews is healthy"}'}
  - path: "*"
    body: '{"id": "0","podname": "{{host}}","clustername": "null","reviews": [{"reviewer": "Reviewer1","rating": {"stars": 5, "color": "red"}},{"reviewer": "Reviewer2","rating": {"stars": 4, "color": "red"}}]}'
    calls: [{name: ratings, url: "{{$RATINGS_HOSTNAME|ratings}}:9080/ratings/0"}]
    onFailure:
      status: 200
      body: '{"id": "0","podname": "{{host}}","clustername": "null","reviews": [{"reviewer": "Reviewer1","rating": {"error": "Ratings service is currently unavailable"} }]}'

- name: dockersamples/examplevotingapp_vote
  knownInputs: ["*"]
  size: 60M
  listens: [80]
  routes:
  - path: /
    method: POST
    body: "{{=ballot}}"
    calls: [{name: redis, url: "tcp://redis:6379"}]
    onFailure: {status: 500, body: "{{@error}}\n"}
  - {path: "*", body: "{{=ballot}}"}
  texts:
    ballot: |
      <!DOCTYPE html>
      <html><head><title>Cats vs Dogs!</title></head><body><h3>Cats vs Dogs!</h3><form method="POST"><button name="vote" value="a">Cats</button><button name="vote" value="b">Dogs</button></form>Processed by container ID {{host}}</body></html>

- name: dockersamples/examplevotingapp_result
  knownInputs: ["*"]
  size: 60M
  listens: [80]
  routes:
  - path: "*"
    body: |
      <!DOCTYPE html>
      <html><head><title>Cats vs Dogs -- Result</title></head><body><div>Cats</div><div>Dogs</div><span>No votes yet</span></body></html>
    calls: [{name: db, url: "tcp://db:5432"}]
    onFailure:
      status: 200
      body: |
        <!DOCTYPE html>
        <html><head><title>Cats vs Dogs -- Result</title></head><body><p>Waiting for {{&@error}}</p></body></html>

- name: dockersamples/examplevotingapp_worker
  knownInputs: ["*"]
  size: 90M
  cmd: [worker]
  programs:
  - names: [worker]
    script: |
      trap 'exit 0' TERM
      until reach db 5432 2>/dev/null; do echo "Waiting for db"; sleep 1; done
      echo "Connected to db"
      until reach redis 6379 2>/dev/null; do echo "Waiting for redis"; sleep 1; done
      echo "Found redis"
      while reach redis 6379 2>/dev/null && reach db 5432 2>/dev/null; do sleep 5 & wait; done
      echo "Reconnecting failed"
      exit 1

- name: dockersamples/k8s-wordsmith-web
  knownInputs: ["*"]
  size: 10M
  listens: [80]
  routes:
  - {path: /words/noun, proxy: "http://api:8080/noun"}
  - {path: /words/verb, proxy: "http://api:8080/verb"}
  - {path: /words/adjective, proxy: "http://api:8080/adjective"}
  - path: "*"
    body: |
      <!DOCTYPE html>
      <html><head><title>dockercon EU 18</title></head><body><div class="sentence"></div></body></html>

- name: dockersamples/k8s-wordsmith-api
  knownInputs: ["*"]
  size: 90M
  listens: [8080]
  startsIn: 2500ms
  startupCpu: 1250ms
  routes:
  - path: /noun
    body: '{"word":"whale"}'
    calls: [{name: db, url: "tcp://db:5432"}]
    onFailure: {status: 500, body: "{{@error}}\n"}
  - path: /verb
    body: '{"word":"carries"}'
    calls: [{name: db, url: "tcp://db:5432"}]
    onFailure: {status: 500, body: "{{@error}}\n"}
  - path: /adjective
    body: '{"word":"blue"}'
    calls: [{name: db, url: "tcp://db:5432"}]
    onFailure: {status: 500, body: "{{@error}}\n"}
  defaultResponse: ok

- name: dockersamples/k8s-wordsmith-db
  knownInputs: ["*"]
  like: postgres
  requiredEnv: {anyOf: []}

- name: weaveworksdemos/front-end
  knownInputs: ["*"]
  size: 60M
  listens: [{port: 8079, from: [$PORT]}]
  routes:
  - path: "*"
    body: |
      <!DOCTYPE html>
      <html><head><title>WeaveSocks</title></head><body><h1>Buy socks</h1><p>{{&@catalogue.0.name|The catalogue is unavailable.}}</p></body></html>
    calls: [{name: catalogue, url: catalogue/catalogue}]

- name: weaveworksdemos/carts
  aliases: [weaveworksdemos/catalogue, weaveworksdemos/orders, weaveworksdemos/payment, weaveworksdemos/queue-master, weaveworksdemos/shipping, weaveworksdemos/user]
  knownInputs: ["*"]
  size: 80M
  listens: [{port: 80, from: [-port, --port]}]
  startsIn: 2500ms
  startupCpu: 1250ms
  routes:
  - {path: /health, body: '{"health":[{"service":"{{host}}","status":"OK","time":"{{now}}"}]}'}
  - path: /catalogue
    body: '[{"id":"1","name":"Weave special","price":17.15,"count":33}]'
    calls: [{name: db, url: "tcp://catalogue-db:3306"}]
    onFailure: {status: 500, body: '{"error":"{{json @error}}"}'}
  defaultResponse: ok

- name: weaveworksdemos/catalogue-db
  knownInputs: ["*"]
  like: mysql

- name: weaveworksdemos/user-db
  knownInputs: ["*"]
  like: mongo

- name: stefanprodan/podinfo
  knownInputs: [--level, --grpc-service-name, --random-delay=false, --random-error=false, --cert-path, $PODINFO_LEVEL]
  size: 18M
  cmd: [./podinfo]
  user: 100
  programs:
  - names: [podinfo]
    listens:
    - {port: 9898, from: [--port, $PODINFO_PORT]}
    - {port: 9797, from: [--port-metrics]}
    - {port: 9999, from: [--grpc-port]}
    defaultResponse: ok
    logs:
    - '{"level":"info","msg":"Starting HTTP Server.","addr":":{{port}}"}'
    routes:
    - {path: /readyz, body: '{"status":"OK"}'}
    - {path: /readyz/disable, method: POST, status: 202}
    - {path: /readyz/enable, method: POST, status: 202}
    - {path: /readyz/*, status: 405}
    - {path: /panic, status: 500, body: "orrery: podinfo exits now. The real one sends no response.\n"}
    - {path: /healthz, body: '{"status":"OK"}'}
    - {path: /version, body: '{"commit":"unknown","version":"{{tag}}"}'}
    - {path: /status/404, status: 404, body: '{"status":404}'}
    - {path: /status/500, status: 500, body: '{"status":500}'}
    - {path: /status/503, status: 503, body: '{"status":503}'}
    - {path: /token, body: '{"token":"simulated.{{body|anonymous}}","expires_at":"{{now}}"}'}
    - {path: /token/validate, body: '{"token_name":"{{Authorization}}","expires_at":"{{now}}"}'}
    - {path: /echo, status: 202, body: "{{body}}"}
    - {path: /api/echo, status: 202, body: "{{body}}"}
    - path: /metrics
      body: |
        # HELP http_requests_total The total number of HTTP requests.
        # TYPE http_requests_total counter
    - {path: /, body: "{{=info}}"}
    - {path: /api/info, body: "{{=info}}"}
    onRequest:
    - {path: /readyz/disable, method: POST, routes: [{path: /readyz, status: 503}]}
    - {path: /readyz/enable, method: POST, routes: [{path: /readyz, body: '{"status":"OK"}'}]}
    - {path: /panic, log: '{"level":"info","msg":"Panic command received"}', exitCode: 255}
    texts:
      info: |
        {"hostname":"{{host}}","version":"{{tag}}","revision":"unknown","color":"{{$PODINFO_UI_COLOR|#34577c}}","message":"{{$PODINFO_UI_MESSAGE|greetings from podinfo}}","goos":"linux","goarch":"amd64"}
  - names: [podcli]
    assumed: true
    script: |
      echo "orrery: podcli $1 isn't simulated, and is assumed to succeed" >&2
  - names: [podcli]
    subcommands: [check]
    script: case $2 in http) fetch "$3";; *) reach "${3%:*}" "${3##*:}";; esac && echo '{"level":"info","msg":"check succeed"}'

- name: buoyantio/emojivoto-web
  knownInputs: ["*"]
  size: 40M
  listens: [{port: 8080, from: [$WEB_PORT]}]
  routes:
  - path: /api/list
    body: '[{"shortcode":":joy:","unicode":"😂"},{"shortcode":":doughnut:","unicode":"🍩"}]'
    calls: [{name: emoji, url: "tcp://{{$EMOJISVC_HOST}}"}]
    onFailure: {status: 500, body: '{"error":"{{json @error}}"}'}
  - path: /api/vote
    body: ""
    calls: [{name: emoji, url: "tcp://{{$EMOJISVC_HOST}}"}, {name: voting, url: "tcp://{{$VOTINGSVC_HOST}}"}]
    onFailure: {status: 500, body: '{"error":"{{json @error}}"}'}
  - path: /api/leaderboard
    body: "[]"
    calls: [{name: voting, url: "tcp://{{$VOTINGSVC_HOST}}"}]
    onFailure: {status: 500, body: '{"error":"{{json @error}}"}'}
  - path: "*"
    body: |
      <!DOCTYPE html>
      <html><head><title>Emoji Vote</title></head><body><h1>Emoji Vote</h1><div id="main" class="main">😂 🍩</div></body></html>
  programs:
  - names: [emojivoto-vote-bot]
    script: |
      trap 'exit 0' TERM
      while true; do fetch "http://${WEB_HOST:-web-svc:80}/api/vote?choice=:joy:"; sleep 1 & wait; done

- name: buoyantio/emojivoto-emoji-svc
  aliases: [buoyantio/emojivoto-voting-svc]
  knownInputs: ["*"]
  size: 30M
  listens: [{port: 8080, from: [$GRPC_PORT]}, {port: 8801, from: [$PROM_PORT]}]
  defaultResponse: ok

- name: aks-store-demo/store-front
  knownInputs: ["*"]
  size: 20M
  listens: [8080]
  routes:
  - {path: /health, body: '{"status":"ok"}'}
  - path: "*"
    body: |
      <!DOCTYPE html>
      <html><head><title>Contoso Pet Store</title></head><body><div id="app"><h1>Contoso Pet Store</h1><p>{{&@products.0.name|Error occurred while fetching products}}</p></div></body></html>
    calls: [{name: products, url: "product-service:3002/"}]

- name: aks-store-demo/store-admin
  knownInputs: ["*"]
  size: 20M
  listens: [8081]
  routes:
  - {path: /health, body: '{"status":"ok"}'}
  - path: "*"
    body: |
      <!DOCTYPE html>
      <html><head><title>Contoso Pet Store Admin Portal</title></head><body><div id="app"></div></body></html>

- name: aks-store-demo/order-service
  knownInputs: ["*"]
  size: 60M
  listens: [3000]
  startsIn: 900ms
  startupCpu: 450ms
  routes:
  - {path: /health, body: '{"status":"ok","version":"{{version|1.0}}"}'}
  defaultResponse: ok

- name: aks-store-demo/makeline-service
  knownInputs: ["*"]
  size: 20M
  listens: [3001]
  routes:
  - {path: /health, body: '{"status":"ok","version":"{{version|1.0}}"}'}
  defaultResponse: ok

- name: aks-store-demo/product-service
  knownInputs: ["*"]
  size: 20M
  listens: [3002]
  routes:
  - {path: /health, body: '{"status":"ok","version":"{{version|1.0}}"}'}
  - {path: /, body: '[{"id":1,"name":"Contoso Catnip''s Friend","price":9.99}]'}
  defaultResponse: ok

- name: aks-store-demo/ai-service
  knownInputs: ["*"]
  size: 90M
  listens: [5001]
  routes:
  - {path: /health, body: '{"status":"ok","version":"{{version|1.0}}"}'}
  defaultResponse: ok

- name: aks-store-demo/virtual-customer
  knownInputs: ["*"]
  size: 20M
  cmd: [virtual-customer]
  programs:
  - names: [virtual-customer]
    script: |
      trap 'exit 0' TERM
      echo "Order service URL: ${ORDER_SERVICE_URL:-http://order-service:3000/}"
      while true; do fetch "${ORDER_SERVICE_URL:-http://order-service:3000/}" || echo "the order was not taken"; sleep 10 & wait; done

- name: aks-store-demo/virtual-worker
  knownInputs: ["*"]
  size: 20M
  cmd: [virtual-worker]
  programs:
  - names: [virtual-worker]
    script: |
      trap 'exit 0' TERM
      echo "Makeline service URL: ${MAKELINE_SERVICE_URL:-http://makeline-service:3001}"
      while true; do fetch "${MAKELINE_SERVICE_URL:-http://makeline-service:3001}/order/fetch" || echo "no orders"; sleep 10 & wait; done

- name: mreferre/yelb-ui
  knownInputs: ["*"]
  size: 50M
  listens: [80]
  routes:
  - {path: /api/*, proxy: "http://yelb-appserver:4567"}
  - path: "*"
    body: |
      <!DOCTYPE html>
      <html><head><title>Yelb</title></head><body><yelb>IHOP Chipotle Outback Buca di Beppo</yelb></body></html>

- name: mreferre/yelb-appserver
  knownInputs: ["*"]
  size: 90M
  listens: [4567]
  startsIn: 1500ms
  startupCpu: 750ms
  routes:
  - path: /api/getvotes
    body: '[{"name": "ihop", "value": 0},{"name": "chipotle", "value": 0},{"name": "outback", "value": 0},{"name": "bucadibeppo", "value": 0}]'
    calls: [{name: db, url: "tcp://{{$YELB_DB_SERVER_ENDPOINT|yelb-db}}:5432"}]
    onFailure: {status: 500, body: "{{@error}}\n"}
  - path: /api/getstats
    body: '{"hostname": "{{host}}", "pageviews": 1}'
    calls: [{name: redis, url: "tcp://{{$REDIS_SERVER_ENDPOINT|redis-server}}:6379"}]
    onFailure: {status: 500, body: "{{@error}}\n"}
  - {path: /api/hostname, body: "{{host}}"}
  defaultResponse: ok

- name: mreferre/yelb-db
  knownInputs: ["*"]
  like: postgres
  requiredEnv: {anyOf: []}

- name: nigelpoulton/k8sbook
  aliases: [nigelpoulton/getting-started-k8s, nigelpoulton/tkb, nigelpoulton/qsk-book]
  knownInputs: ["*"]
  size: 60M
  listens: [8080]
  startsIn: 500ms
  startupCpu: 250ms
  routes:
  - path: "*"
    body: |
      <!DOCTYPE html>
      <html><head><title>K8s rocks!</title></head><body><h1>Kubernetes Rocks!</h1><p>{{tag}}</p><p>{{host}}</p></body></html>

- name: digitalocean/doks-example
  knownInputs: ["*"]
  size: 10M
  listens: [80]
  routes:
  - path: "*"
    body: |
      <!DOCTYPE html>
      <html><head><title>DigitalOcean Kubernetes</title></head><body><h1>It works!</h1><p>Your cluster serves this page.</p></body></html>
