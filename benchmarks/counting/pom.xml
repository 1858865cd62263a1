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

    <!-- ./mvnw -B -q -Dquick -Privals -pl benchmarks/counting -am package -Dexec.skip=false -->
    <artifactId>benchmarks-counting</artifactId>
    <description>A web application that counts its requests beside one that does not</description>

    <properties>
        <maven.compiler.release>25</maven.compiler.release>
        <roster.unpublished>true</roster.unpublished>
        <exec.skip>true</exec.skip>
        <mdep.analyze.skip>true</mdep.analyze.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.roster</groupId>
            <artifactId>registry-client-starter</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.roster</groupId>
            <artifactId>registry-test</artifactId>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-webmvc</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <phase>package</phase>
                        <goals>
                            <goal>exec</goal>
                        </goals>
                        <configuration>
                            <executable>${java.home}/bin/java</executable>
                            <commandlineArgs>-Xms512m -Xmx512m -XX:+UseSerialGC -cp %classpath dev.roster.benchmarks.counting.CountingCost</commandlineArgs>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
