<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ordeal</groupId>
    <artifactId>ordeal-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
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
                    <Launcher-Agent-Class>dev.ordeal.targetapi.maven.FetchedLibraries</Launcher-Agent-Class>
                    <Premain-Class>dev.ordeal.targetapi.maven.FetchedLibraries</Premain-Class>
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
