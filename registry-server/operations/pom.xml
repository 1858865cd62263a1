<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.roster</groupId>
        <artifactId>registry-server-parent</artifactId>
        <version>${revision}</version>
        <relativePath>../parent</relativePath>
    </parent>

    <artifactId>registry-server-operations</artifactId>
    <packaging>pom</packaging>
    <name>Roster server: operations (relocated)</name>
    <description>Keeps the coordinates of a released module, whose classes are now in other modules of the server</description>

    <distributionManagement>
        <relocation>
            <artifactId>registry-server</artifactId>
        </relocation>
    </distributionManagement>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>flatten-maven-plugin</artifactId>
                <configuration>
                    <updatePomFile>true</updatePomFile>
                    <pomElements>
                        <distributionManagement>keep</distributionManagement>
                    </pomElements>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
