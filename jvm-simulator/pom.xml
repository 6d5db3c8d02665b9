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
  <artifactId>jvm-simulator</artifactId>
  <name>Ordeal :: jvm-simulator</name>
  <description>Runs unmodified Java programs on simulated hosts, on one thread and in virtual time.</description>

  <properties>
    <!-- The tests here only compute, so two JVMs take half the time. -->
    <forkCount>2</forkCount>
    <maven.compiler.debuglevel>${library.debuglevel}</maven.compiler.debuglevel>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- ASM must read the classes of JDK 25, whatever version a user's project has. AgentJar unpacks it. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries-inside-the-jar</id>
            <phase>process-resources</phase>
            <goals>
              <goal>copy-dependencies</goal>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>provided</includeScope>
              <outputDirectory>${project.build.outputDirectory}/dev/ordeal/simulator/lib</outputDirectory>
              <outputFile>${project.build.outputDirectory}/dev/ordeal/simulator/lib/jars.txt</outputFile>
              <prefix>.</prefix>
              <fileSeparator>/</fileSeparator>
              <pathSeparator>,</pathSeparator>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
