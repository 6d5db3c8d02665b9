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
  <artifactId>target-api</artifactId>
  <name>Ordeal :: target-api</name>
  <description>What a target implements and what a simulation test sees, with the readers of target files and jars.</description>

  <properties>
    <maven.compiler.debuglevel>${library.debuglevel}</maven.compiler.debuglevel>
    <maven.test.additionalClasspath>${library.tests.logging}</maven.test.additionalClasspath>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>results</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>workloads</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>nemesis</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>jvm-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- A library is optional if a project may lack it, so that Ordeal changes no version there. The harness brings it. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- For ClassPath.maven, which finds jars as Maven would. -->
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>resolver</artifactId>
      <scope>runtime</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <!-- The class Version reads it. -->
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
