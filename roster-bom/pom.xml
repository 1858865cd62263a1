<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.roster</groupId>
        <artifactId>roster-parent</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>roster-bom</artifactId>
    <packaging>pom</packaging>
    <name>Roster BOM</name>
    <description>The versions of Roster's packages, and of nothing else</description>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>registry-api</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>registry-client</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>registry-client-starter</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>registry-client-starter-boot3</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>registry-test</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>registry-server</artifactId>
                <version>${project.version}</version>
                <classifier>exec</classifier>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>flatten-maven-plugin</artifactId>
                <configuration>
                    <updatePomFile>true</updatePomFile>
                    <pomElements>
                        <!-- The list above, without that of the parent. -->
                        <dependencyManagement>interpolate</dependencyManagement>
                    </pomElements>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
