<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ordeal</groupId>
    <artifactId>ordeal-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>ordeal</artifactId>
  <name>Ordeal :: distribution</name>
  <description>The whole command line as one runnable jar, which fetches the clients of systems when they are first used.</description>

  <dependencies>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>targets</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <finalName>ordeal</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise the next step adds new classes to the last runnable jar, and keeps the old ones. -->
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>runnable-jar</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <!-- The clients of systems, and what only they need: see FetchedLibraries. -->
                <excludes>
                  <exclude>com.google.code.gson</exclude>
                  <exclude>com.google.errorprone</exclude>
                  <exclude>com.hazelcast</exclude>
                  <exclude>com.rabbitmq</exclude>
                  <exclude>io.nats</exclude>
                  <exclude>org.apache.commons:commons-pool2</exclude>
                  <exclude>org.apache.kafka</exclude>
                  <exclude>org.apache.yetus</exclude>
                  <exclude>org.apache.zookeeper</exclude>
                  <exclude>org.checkerframework</exclude>
                  <exclude>org.json</exclude>
                  <exclude>org.mariadb.jdbc</exclude>
                  <exclude>org.postgresql</exclude>
                  <exclude>redis.clients*</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <!-- Signatures do not fit a jar with other contents. -->
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <!-- Only for engines with TLS: see DockerLibrary. -->
                    <exclude>**/testcontainers/shaded/org/bouncycastle/**</exclude>
                    <!-- Nothing in this jar refers to these. -->
                    <exclude>**/zerodep/**/client5/http/async/**</exclude>
                    <exclude>**/zerodep/**/client5/http/entity/mime/**</exclude>
                    <exclude>**/zerodep/**/client5/http/impl/async/**</exclude>
                    <exclude>**/zerodep/**/core5/http/impl/bootstrap/**</exclude>
                    <exclude>**/zerodep/**/core5/http/nio/entity/**</exclude>
                    <exclude>**/zerodep/**/core5/http/nio/support/**</exclude>
                    <exclude>**/zerodep/**/core5/http2/hpack/**</exclude>
                    <exclude>**/zerodep/**/core5/http2/impl/**</exclude>
                    <exclude>**/zerodep/**/http/impl/nio/**</exclude>
                    <exclude>io/netty/channel/pool/**</exclude>
                    <exclude>io/netty/channel/socket/oio/**</exclude>
                    <exclude>io/netty/handler/codec/compression/**</exclude>
                    <exclude>io/netty/handler/traffic/**</exclude>
                    <exclude>io/netty/handler/pcap/**</exclude>
                    <exclude>io/netty/handler/codec/rtsp/**</exclude>
                    <exclude>io/netty/handler/codec/serialization/**</exclude>
                    <exclude>org/apache/commons/lang3/concurrent/**</exclude>
                    <exclude>io/netty/handler/codec/http/multipart/**</exclude>
                    <exclude>io/netty/handler/codec/http/websocketx/**</exclude>
                    <exclude>io/netty/handler/codec/spdy/**</exclude>
                    <exclude>io/netty/util/collection/**</exclude>
                    <exclude>org/apache/commons/codec/**</exclude>
                    <exclude>org/apache/commons/compress/archivers/sevenz/**</exclude>
                    <exclude>org/apache/commons/compress/harmony/**</exclude>
                    <exclude>org/apache/commons/compress/archivers/cpio/**</exclude>
                    <exclude>org/apache/commons/compress/archivers/dump/**</exclude>
                    <exclude>org/apache/commons/compress/archivers/examples/**</exclude>
                    <exclude>org/apache/commons/rng/sampling/shape/**</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/graph/**</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/eventbus/**</exclude>
                    <exclude>org/testcontainers/shaded/com/google/thirdparty/**</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/reflect/**</exclude>
                    <exclude>org/testcontainers/shaded/org/checkerframework/**</exclude>
                    <exclude>org/testcontainers/shaded/org/yaml/**</exclude>
                    <exclude>**/zerodep/**/client5/http/impl/compat/**</exclude>
                    <exclude>**/zerodep/**/core5/http/impl/routing/**</exclude>
                    <exclude>**/zerodep/**/core5/http2/frame/**</exclude>
                    <exclude>**/zerodep/**/core5/reactor/*.class</exclude>
                    <exclude>org/apache/commons/compress/archivers/arj/**</exclude>
                    <exclude>org/apache/commons/compress/compressors/bzip2/**</exclude>
                    <exclude>org/apache/commons/compress/compressors/deflate64/**</exclude>
                    <exclude>org/apache/commons/compress/compressors/lz4/**</exclude>
                    <exclude>org/apache/commons/compress/compressors/lz77support/**</exclude>
                    <exclude>org/apache/commons/compress/compressors/pack200/**</exclude>
                    <exclude>org/apache/commons/compress/compressors/snappy/**</exclude>
                    <exclude>org/apache/commons/compress/archivers/zip/ZipFile*</exclude>
                    <exclude>org/apache/commons/compress/archivers/zip/ZipArchive*</exclude>
                    <exclude>org/apache/commons/compress/archivers/zip/X*</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/collect/Standard*Table*</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/collect/ArrayTable*</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/collect/Tables*</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/collect/LinkedHashMultimap*</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/collect/LinkedListMultimap*</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/collect/HashBiMap*</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/collect/TreeMultiset*</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/collect/TreeRangeMap*</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/util/concurrent/ClosingFuture*</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/util/concurrent/Service*</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/util/concurrent/AbstractS*</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/util/concurrent/Striped*</exclude>
                    <exclude>org/testcontainers/shaded/com/google/common/util/concurrent/CycleDetecting*</exclude>
                    <exclude>META-INF/maven/**/pom.xml</exclude>
                    <exclude>META-INF/resources/webjars/uplot/*/dist/uPlot.cjs.js</exclude>
                    <exclude>META-INF/resources/webjars/uplot/*/dist/uPlot.esm.js</exclude>
                    <exclude>META-INF/resources/webjars/uplot/*/dist/uPlot.iife.js</exclude>
                    <exclude>META-INF/resources/webjars/uplot/*/dist/uPlot.d.ts</exclude>
                    <!-- Native code for systems without Docker. -->
                    <exclude>com/sun/jna/aix-*/**</exclude>
                    <exclude>com/sun/jna/*bsd-*/**</exclude>
                    <exclude>com/sun/jna/sunos-*/**</exclude>
                    <exclude>com/sun/jna/*-x86/**</exclude>
                    <exclude>com/sun/jna/linux-ppc/**</exclude>
                    <exclude>com/sun/jna/linux-armel/**</exclude>
                    <exclude>com/sun/jna/linux-mips64el/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>dev.ordeal.harness.cli.Ordeal</mainClass>
                  <manifestEntries>
                    <Launcher-Agent-Class>dev.ordeal.harness.target.maven.FetchedLibraries</Launcher-Agent-Class>
                    <Premain-Class>dev.ordeal.harness.target.maven.FetchedLibraries</Premain-Class>
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    <Multi-Release>true</Multi-Release>
                    <Implementation-Title>Ordeal</Implementation-Title>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
