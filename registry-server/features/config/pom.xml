<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.roster</groupId>
        <artifactId>registry-server-parent</artifactId>
        <version>${revision}</version>
        <relativePath>../../parent</relativePath>
    </parent>

    <artifactId>registry-server-config</artifactId>
    <name>Roster server: configuration center</name>
    <description>Versioned configuration, its review, gray releases and secrets</description>

    <dependencies>
        <dependency>
            <groupId>dev.roster</groupId>
            <artifactId>registry-api</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.roster</groupId>
            <artifactId>registry-server-store</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.roster</groupId>
            <artifactId>registry-server-core</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.roster</groupId>
            <artifactId>registry-server-formats</artifactId>
        </dependency>
        <dependency>
            <groupId>io.micrometer</groupId>
            <artifactId>micrometer-core</artifactId>
        </dependency>
        <dependency>
            <groupId>org.eclipse.jgit</groupId>
            <artifactId>org.eclipse.jgit</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>net.revelc.code.formatter</groupId>
                <artifactId>formatter-maven-plugin</artifactId>
                <configuration>
                    <!-- Its scanner skips folders named "changeset", which it takes for those of the version control system BitKeeper. -->
                    <directories>
                        <directory>${project.build.sourceDirectory}</directory>
                        <directory>${project.build.sourceDirectory}/dev/roster/server/config/changeset</directory>
                        <directory>${project.build.testSourceDirectory}</directory>
                        <directory>${project.build.testSourceDirectory}/dev/roster/server/config/changeset</directory>
                    </directories>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>test-fixtures</id>
            <activation>
                <property>
                    <name>!quick</name>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>dev.roster</groupId>
                    <artifactId>registry-server-store</artifactId>
                    <version>${project.version}</version>
                    <type>test-jar</type>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>dev.roster</groupId>
                    <artifactId>registry-server-core</artifactId>
                    <version>${project.version}</version>
                    <type>test-jar</type>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
