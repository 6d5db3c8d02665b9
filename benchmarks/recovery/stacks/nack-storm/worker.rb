# Passes the contacts from the queue to the CRM. If the broker goes away, the process ends and is restarted.
require 'bunny'
require 'json'
require 'net/http'

FIXED = !ENV['FIXED'].to_s.empty?
$stdout.sync = true
Thread.abort_on_exception = true

def send_to_crm(contact)
  Net::HTTP.start('crm', 8000, open_timeout: 3, read_timeout: 3) do |http|
    answer = http.put("/contacts/#{JSON.parse(contact)['id']}", contact, 'Content-Type' => 'application/json')
    answer.value # This raises an error unless the status is 2xx.
  end
end

broker = Bunny.new(host: 'mq', heartbeat: 5, connection_timeout: 3, automatically_recover: false).start
channel = broker.create_channel
channel.prefetch(10)
failures = 0
channel.queue('contacts', durable: true).subscribe(manual_ack: true, block: true) do |delivery, _, contact|
  send_to_crm(contact)
  channel.ack(delivery.delivery_tag)
  failures = 0
rescue StandardError => e
  puts "will try again: #{e.message}"
  sleep [0.5 * 2**failures, 4].min if FIXED
  failures = [failures + 1, 5].min
  channel.nack(delivery.delivery_tag, false, true)
end
