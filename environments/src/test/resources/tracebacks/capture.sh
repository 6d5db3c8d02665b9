#!/usr/bin/env bash
# Runs small failing programs, and writes the output of each to NAME.txt beside this script.
# quotes.tsv says what must be quoted from each. Run it as root, with jest and Maven on the PATH,
# JUnit in Maven's local repository, and these packages of Debian: curl default-jdk golang-go
# gunicorn iproute2 nodejs php-cli python3-django python3-flask python3-psycopg2 python3-pydantic
# python3-pytest python3-requests rake ruby-minitest ruby-rspec.
set -u
# In a network of its own, nothing listens on port 5999, and the name localhost has two addresses.
[ -n "${IS_APART:-}" ] || IS_APART=1 exec unshare --net --mount bash "$0"
ip link set lo up
here=$(realpath "$(dirname "$0")")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
printf '127.0.0.1 localhost\n::1 localhost\n' >hosts
mount --bind hosts /etc/hosts
export PATH=/usr/bin:$PATH

keep() { sed -E "s,$work,/app,g; s,/[^ (]*/node_modules/,/app/node_modules/,g" >"$here/$1.txt"; }
# Arguments: the name of the case, the file that gets standard input, and the command.
run() {
  mkdir -p "$(dirname "$2")"
  cat >"$2"
  "${@:3}" 2>&1 | keep "$1"
}
# As run, for a server on port 8000 that gets two requests.
serve() {
  cat >"$2"
  "${@:3}" >log 2>&1 &
  for _ in 1 2; do curl -so /dev/null --retry 30 --retry-delay 1 --retry-connrefused localhost:8000/up; done
  for _ in 1 2; do curl -so /dev/null localhost:8000/; done
  sleep 1
  keep "$1" <log
  kill $!
  wait
}

run python-plain a.py python3 a.py <<'END'
def load(error): return {}[error]
load("timeout")
END
run python-own-class a.py python3 a.py <<'END'
class OutOfStock(Exception): pass
raise OutOfStock
END
run python-during a.py python3 a.py <<'END'
import requests
requests.get("http://127.0.0.1:5999/")
END
run python-direct-cause a.py python3 a.py <<'END'
import socket
try: socket.create_connection(("127.0.0.1", 5999))
except OSError as error: raise RuntimeError("the store is down") from error
END
run python-lines a.py python3 a.py <<'END'
raise ValueError("two orders are wrong\norder 1 is lost\norder 2 is doubled")
END
run python-psycopg a.py python3 a.py <<'END'
import psycopg2
psycopg2.connect(host="127.0.0.1", port=5999)
END
run python-pydantic a.py python3 a.py <<'END'
import pydantic
class Settings(pydantic.BaseModel): port: int
Settings(port="x")
END
run python-group a.py python3 a.py <<'END'
import asyncio
async def main():
    async with asyncio.TaskGroup() as group: group.create_task(asyncio.open_connection("127.0.0.1", 5999))
asyncio.run(main())
END
run python-syntax a.py python3 a.py <<'END'
print("error"
END
run python-prefixed a.py python3 a.py <<'END'
import logging, traceback
logging.basicConfig(format="%(asctime)s %(levelname)s %(name)s: %(message)s")
try: int("many")
except ValueError:
    for line in traceback.format_exc().splitlines(): logging.error(line)
logging.warning("going on")
END
run python-json a.py python3 a.py <<'END'
import json, traceback
try: int("many")
except ValueError: print(json.dumps({"level": "error", "msg": "job ended", "exc_info": traceback.format_exc()}))
END
cat >flask.txt <<'END'
import flask, socket
app = flask.Flask("shop")
app.add_url_rule("/up", "up", lambda: "up")
@app.get("/")
def orders(): socket.create_connection(("127.0.0.1", 5999))
END
serve flask shop.py python3 -m flask --app shop run --port 8000 <flask.txt
serve gunicorn shop.py gunicorn shop:app <<'END'
def app(environ, start):
    if environ["PATH_INFO"] == "/": raise TimeoutError("no connection in the pool")
    start("200 OK", [])
    return []
END
run gunicorn-boot boot.py gunicorn boot:app <<'END'
import socket
socket.create_connection(("127.0.0.1", 5999))
END
serve django site1.py python3 site1.py runserver --noreload <<'END'
from django import conf, http, urls
from django.core import management
conf.settings.configure(DEBUG=True, SECRET_KEY="none", ROOT_URLCONF=__name__)
def orders(request):
    import psycopg2
    psycopg2.connect(host="127.0.0.1", port=5999)
urlpatterns = [urls.path("", orders), urls.path("up", lambda request: http.HttpResponse())]
management.execute_from_command_line()
END
run pytest-assert test_a.py python3 -m pytest -q test_a.py <<'END'
def test_order():
    status, error = 500, "Error: none"
    assert status == 200
END
run pytest-chain test_b.py python3 -m pytest --tb=short test_b.py <<'END'
import urllib.request
def test_order(): urllib.request.urlopen("http://127.0.0.1:5999/")
END
run pytest-captured test_d.py python3 -m pytest test_d.py <<'END'
import logging
def test_order():
    try: {}["cache"]
    except KeyError: logging.exception("no error, only a miss")
    assert 500 == 200
END
run unittest test_c.py python3 -m unittest test_c <<'END'
import unittest
class Orders(unittest.TestCase):
    def test_order(self): self.assertEqual(500, 200)
END

run java-plain A.java java A.java <<'END'
class A { public static void main(String[] a) throws Exception { new java.net.Socket("127.0.0.1", 5999); } }
END
run java-chain A.java java A.java <<'END'
class A { public static void main(String[] a) throws Exception {
  try (AutoCloseable pool = () -> { throw new IllegalStateException("not open"); }) {
    try { new java.net.Socket("127.0.0.1", 5999); }
    catch (Exception e) { throw new RuntimeException("no start", new java.sql.SQLException("no link\n\nNo packet was sent.", e)); }
  } } }
END
run java-logged A.java java A.java <<'END'
class A { static class Gone extends Exception { Gone() { super("the lease has ended\nowner: b"); } }
  public static void main(String[] a) {
    java.util.logging.Logger.getGlobal().log(java.util.logging.Level.SEVERE, "request failed", new Gone());
    System.exit(1); } }
END
mkdir junit && cd junit
cat >pom.xml <<'END'
<project><modelVersion>4.0.0</modelVersion><groupId>a</groupId><artifactId>a</artifactId><version>1</version>
<properties><maven.compiler.release>17</maven.compiler.release><project.build.sourceEncoding>UTF-8</project.build.sourceEncoding></properties>
<dependencies><dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version></dependency></dependencies>
<build><plugins>
<plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
<plugin><artifactId>maven-compiler-plugin</artifactId><version>3.13.0</version></plugin>
<plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.6</version></plugin>
</plugins></build></project>
END
run maven-junit src/test/java/OrderTest.java mvn -o -B test <<'END'
class OrderTest { @org.junit.jupiter.api.Test void order() { org.junit.jupiter.api.Assertions.assertEquals(200, 500); } }
END
cd ..

run node-plain a.js node a.js <<'END'
const error = new RangeError('no such order'); throw error;
END
run node-event a.js node a.js <<'END'
require('net').connect(5999, '127.0.0.1');
END
run node-fetch a.js node a.js <<'END'
fetch('http://127.0.0.1:5999/');
END
run node-aggregate a.js node a.js <<'END'
fetch('http://localhost:5999/');
END
run node-no-frames a.js node a.js <<'END'
require('fs').readFile('orders', error => { throw error; });
END
run node-string a.js node a.js <<'END'
throw 'the queue is gone';
END
run node-lines a.js node a.js <<'END'
require('assert').strictEqual(500, 200);
END
run node-logged a.js node a.js <<'END'
for (const id of [1, 2]) console.error(new Date().toISOString(), 'request failed:',
  Object.assign(new Error('terminating connection'), {name: 'error', severity: 'FATAL', id}));
END
cat >test.txt <<'END'
const {describe, it} = require('node:test');
describe('orders', () => { it('are kept', () => require('assert').strictEqual(500, 200)); it('pass', () => {}); });
END
run node-test-tap a.js node --test --test-reporter=tap a.js <test.txt
run node-test-spec a.js node --test --test-reporter=spec a.js <test.txt
run node-test-fetch a.js node --test --test-reporter=tap a.js <<'END'
require('node:test')('order', () => fetch('http://127.0.0.1:5999/'));
END
run node-test-crash a.js node --test --test-reporter=tap a.js <<'END'
throw new Error('no address is set');
END
run jest jest/a.test.js jest --config '{"rootDir": "jest"}' <<'END'
test('order', () => {
  const error = 'Error: none';
  expect(500).toBe(200);
});
END

run ruby-plain a.rb ruby a.rb <<'END'
require 'socket'
TCPSocket.new('127.0.0.1', 5999)
END
run ruby-cause a.rb ruby a.rb <<'END'
require 'socket'
begin; TCPSocket.new('127.0.0.1', 5999); rescue => error; raise 'the store is down'; end
END
run ruby-lines a.rb ruby a.rb <<'END'
def check = raise(ArgumentError, "two orders are wrong\norder 1 is lost")
check
END
run ruby-source a.rb ruby a.rb <<'END'
error = nil
error.fetch(:timeout)
END
run ruby-logged a.rb ruby a.rb <<'END'
require 'logger'
begin; Integer('many'); rescue => error; Logger.new($stdout).error(error); end
END
run rake Rakefile rake <<'END'
require 'socket'
task(:default) { TCPSocket.new('127.0.0.1', 5999) }
END
run minitest-error a.rb ruby a.rb <<'END'
require 'minitest/autorun'
require 'socket'
class Orders < Minitest::Test; def test_order = TCPSocket.new('127.0.0.1', 5999); end
END
run minitest-failure a.rb ruby a.rb <<'END'
require 'minitest/autorun'
class Orders < Minitest::Test; def test_order = assert_equal(200, 500); end
END
run rspec-error a.rb rspec a.rb <<'END'
require 'net/http'
describe('orders') { it('are kept') { Net::HTTP.get(URI('http://127.0.0.1:5999/')) } }
END
run rspec-failure a.rb rspec a.rb <<'END'
describe('orders') { it('are kept') { expect(500).to eq(200) } }
END

run php-plain a.php php a.php <<'END'
<?php function order() { throw new RuntimeException("no such order\nin any shop"); }
order();
END
run php-next a.php php -d display_errors=1 a.php <<'END'
<?php namespace Shop;
class Down extends \Exception {}
try { intdiv(1, 0); } catch (\Error $error) { throw new Down("no price", 0, $error); }
END
run php-memory a.php php -d memory_limit=4M a.php <<'END'
<?php str_repeat("x", 1 << 24);
END

run go-panic a.go go run a.go <<'END'
package main
func main() { var order *struct{ id int }; println(order.id) }
END
run go-fatal a.go go run a.go <<'END'
package main
func main() { <-make(chan error) }
END
run go-goroutines a.go go run a.go <<'END'
package main
func main() { never := make(chan int); for i := 0; i < 4; i++ { go func() { <-never }() }; <-never }
END
run go-lines a.go go run a.go <<'END'
package main
func main() { panic("two orders are wrong\norder 1 is lost") }
END
cat >server.txt <<'END'
package main
import "net/http"
func main() { http.ListenAndServe("127.0.0.1:8000", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
  if r.URL.Path == "/" { panic("the pool is closed") } })) }
END
cp server.txt a.go && go build -o server a.go
serve go-server a.go ./server <server.txt
cat >test.txt <<'END'
package a
import ("net/http"; "testing")
func TestOrder(t *testing.T) { t.Log("ordering"); if _, err := http.Get("http://127.0.0.1:5999/"); err != nil { t.Fatal(err) } }
func TestOther(t *testing.T) { t.Log("no error") }
END
run go-test a_test.go go test a_test.go <test.txt
run go-test-verbose a_test.go go test -v a_test.go <test.txt
run go-test-panic a_test.go go test a_test.go <<'END'
package a
import "testing"
func TestOrder(t *testing.T) { var orders []int; t.Log(orders[1]) }
END
