# Takes events over HTTP, passes them through a durable queue, and indexes them.
require 'bunny'
require 'set'
require 'webrick'

$stdout.sync = true
begin
  conn = Bunny.new(host: 'mq', network_recovery_interval: 2, connection_timeout: 3, continuation_timeout: 4000).start
rescue => e
  puts "waiting for the broker: #{e.class}"
  sleep 1
  retry
end
indexed, out, input, lock = Set.new, conn.create_channel, conn.create_channel, Mutex.new
out.confirm_select
options = {manual_ack: true}
options[:on_cancellation] = proc { puts 'consumer cancelled; exiting'; exit!(1) } unless ENV['FIXED'].to_s.empty?
input.queue('events', durable: true).subscribe(options) { |d, _, body| indexed << body; input.ack(d.delivery_tag) }
s = WEBrick::HTTPServer.new(Port: 8000, AccessLog: [], DoNotReverseLookup: true)
s.mount_proc('/items') do |q, r|
  id = q.path.split('/').last
  if q.request_method == 'POST'
    r.status = lock.synchronize { out.default_exchange.publish(id, routing_key: 'events', persistent: true); out.wait_for_confirms } ? 202 : 503
  elsif indexed.include?(id) then r.body = id
  else r.status = 404 end
end
trap('TERM') { exit!(0) }
s.start
