#!/usr/bin/perl
# A Maelstrom node for unique-ids. With the argument "planted", its ids lack the node's name.
$| = 1;
while (<STDIN>) {
  my ($from) = /"src":"(\w+)"/;
  my ($me) = /"dest":"(\w+)"/;
  my ($request) = /"msg_id":(\d+)/;
  my ($type) = /"type":"(\w+)"/;
  my $id = ($ARGV[0] eq 'planted' ? '' : "$me-") . ++$count;
  my $field = $type eq 'generate' ? qq(,"id":"$id") : '';
  print qq({"src":"$me","dest":"$from","body":{"type":"${type}_ok","in_reply_to":$request$field}}\n);
}
