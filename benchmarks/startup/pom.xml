<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.roster</groupId>
        <artifactId>roster-parent</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>startup</artifactId>
    <packaging>pom</packaging>
    <description>The applications of starter.StartUp, each with a class path of its own; built with -Privals only</description>

    <modules>
        <module>bare</module>
        <module>roster</module>
        <module>eureka</module>
        <module>config</module>
        <module>eureka-config</module>
    </modules>

    <properties>
        <!-- A module here is a list of starters, as an application's is. -->
        <mdep.analyze.skip>true</mdep.analyze.skip>
        <roster.unpublished>true</roster.unpublished>
    </properties>

    <build>
        <plugins>
            <plugin>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <goals>
                            <goal>repackage</goal>
                        </goals>
                        <configuration>
                            <classifier>exec</classifier>
                            <mainClass>dev.roster.benchmarks.startup.MeasuredApplication</mainClass>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
