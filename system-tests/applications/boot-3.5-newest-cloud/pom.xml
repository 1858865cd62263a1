<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.roster</groupId>
        <artifactId>applications</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>applications-3.5-newest-cloud</artifactId>
    <packaging>pom</packaging>

    <properties>
        <spring-boot.version>3.5.16</spring-boot.version>
        <spring-cloud.version>2025.0.3</spring-cloud.version>
        <starter>registry-client-starter-boot3</starter>
    </properties>
</project>
