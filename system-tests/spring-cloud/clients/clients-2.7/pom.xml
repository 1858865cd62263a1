<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.roster</groupId>
        <artifactId>clients</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>clients-2.7</artifactId>
    <packaging>pom</packaging>

    <properties>
        <spring-boot.version>2.7.18</spring-boot.version>
        <!-- 2021.0.9 is not whole in every copy of Maven Central: spring-cloud-starter-consul-config may be missing. -->
        <spring-cloud.version>2021.0.8</spring-cloud.version>
    </properties>
</project>
