<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Without the parent, which would bring the versions of all libraries into the builds of users. -->
  <groupId>dev.ordeal</groupId>
  <artifactId>ordeal-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Ordeal :: BOM</name>
  <description>The versions of all modules of Ordeal, to import into a build.</description>
  <url>https://ordeal.invalid</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The maintainers of Ordeal</name>
    </developer>
  </developers>
  <scm>
    <url>https://ordeal.invalid</url>
  </scm>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>harness</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>jvm-simulator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>nemesis</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>resolver</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>results</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>systems</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>target-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>targets</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>trial</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>workloads</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <!-- It has nothing to format here, but 'mvn spotless:apply' fails where a project does not name it. -->
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
      </plugin>
    </plugins>
  </build>
</project>
