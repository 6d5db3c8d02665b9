# Starts Kafka on the volume /data, which the first start formats.
set -e
export CLASSPATH='/current/kafka/*'
java="java -Xmx384m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dorg.slf4j.simpleLogger.defaultLogLevel=warn"

[ -e /data/log/meta.properties ] || $java kafka.tools.StorageTool format -t dGVzdC1jbHVzdGVyLTAwMQ -c kafka.properties
exec $java kafka.Kafka kafka.properties
