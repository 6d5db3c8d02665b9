# Puts new contacts into a durable queue, and shows those that have reached the CRM.
require 'bunny'
require 'json'
require 'net/http'
require 'securerandom'
require 'webrick'

def publish(contact)
  broker = Bunny.new(
    host: 'mq', connection_timeout: 3, read_timeout: 3, continuation_timeout: 3000, automatically_recover: false
  ).start
  channel = broker.create_channel
  channel.confirm_select
  channel.queue('contacts', durable: true).publish(contact, persistent: true)
  raise 'not confirmed' unless channel.wait_for_confirms
ensure
  broker&.close rescue nil
end

def ask_crm(path)
  Net::HTTP.start('crm', 8000, open_timeout: 3, read_timeout: 3, max_retries: 0) { |http| http.get(path) }
end

server = WEBrick::HTTPServer.new(Port: 8000, AccessLog: [], DoNotReverseLookup: true)
server.mount_proc '/contacts' do |request, response|
  response['Content-Type'] = 'application/json'
  if request.request_method == 'POST'
    contact = JSON.generate(id: SecureRandom.hex(16), name: JSON.parse(request.body)['name'])
    publish(contact)
    response.status = 202
    response.body = contact
  else
    answer = ask_crm(request.path)
    response.status = answer.code.to_i
    response.body = answer.body
  end
rescue StandardError => e
  warn e.message
  response.status = 503
  response.body = '{"error":"unavailable"}'
end
trap('TERM') { server.shutdown }
server.start
