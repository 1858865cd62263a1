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

    <artifactId>config-samples</artifactId>
    <packaging>pom</packaging>
    <description>Small applications that show Roster at work</description>

    <properties>
        <!-- A sample lists starters, as an application does, not each library behind them. -->
        <mdep.analyze.skip>true</mdep.analyze.skip>
        <roster.unpublished>true</roster.unpublished>
    </properties>

    <modules>
        <module>storefront</module>
        <module>orders</module>
        <module>inventory</module>
        <module>rollouts</module>
        <module>demo</module>
    </modules>
</project>
