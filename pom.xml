<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
    <modelVersion>4.0.0</modelVersion>

    <groupId>dev.roster</groupId>
    <artifactId>roster-parent</artifactId>
    <version>0.1.0</version>
    <packaging>pom</packaging>

    <name>Roster</name>
    <description>Service registry and configuration center for Spring teams</description>
    <!-- Every published pom takes these from here. -->
    <url>https://roster.dev</url>
    <scm child.scm.url.inherit.append.path="false">
        <url>${project.url}</url>
    </scm>
    <developers>
        <developer>
            <name>The Roster authors</name>
        </developer>
    </developers>
    <licenses>
        <license>
            <name>Apache License, Version 2.0</name>
            <url>https://www.apache.org/licenses/LICENSE-2.0</url>
        </license>
    </licenses>

    <modules>
        <module>roster-bom</module>
        <module>registry-api</module>
        <module>registry-client</module>
        <module>admin-ui</module>
        <module>registry-server</module>
        <module>registry-test</module>
        <module>registry-client-starter</module>
        <module>registry-client-starter-boot3</module>
        <module>config-samples</module>
        <module>benchmarks</module>
        <module>system-tests/boot-lines</module>
        <module>system-tests</module>
    </modules>

    <properties>
        <!-- What users put on their class path runs on 17; what we run ourselves uses 25. -->
        <maven.compiler.release>17</maven.compiler.release>
        <!-- -Droster.fail-on-warning=false shows all warnings at once. -->
        <roster.fail-on-warning>true</roster.fail-on-warning>
        <roster.toolchain.jdk>25</roster.toolchain.jdk>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
        <!-- Reproducible archives: every entry carries this time. -->
        <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>

        <!-- True in modules that users don't need: they are neither installed nor deployed. -->
        <roster.unpublished>false</roster.unpublished>
        <maven.install.skip>${roster.unpublished}</maven.install.skip>
        <maven.deploy.skip>${roster.unpublished}</maven.deploy.skip>

        <!-- Boot and Cloud move together: see docs/internals/decisions/0002-versions.md. -->
        <spring-boot.version>4.2.0</spring-boot.version>
        <spring-cloud.version>2026.0.0</spring-cloud.version>

        <archunit.version>1.4.2</archunit.version>
        <atomix.version>3.1.12</atomix.version>
        <axe.version>4.11.0</axe.version>
        <bouncycastle.version>1.87</bouncycastle.version>
        <dnsjava.version>3.7.1</dnsjava.version>
        <errorprone.version>2.49.0</errorprone.version>
        <guava.version>33.8.0-jre</guava.version>
        <classgraph.version>4.8.184</classgraph.version>
        <helm-java.version>0.0.21</helm-java.version>
        <jacoco.version>0.8.16</jacoco.version>
        <jetcd.version>0.8.7</jetcd.version>
        <jmh.version>1.37</jmh.version>
        <jsoup.version>1.24.1</jsoup.version>
        <kryo.version>4.0.2</kryo.version>
        <kubernetes-model.version>8.0.0</kubernetes-model.version>
        <json-schema-validator.version>3.0.9</json-schema-validator.version>
        <netty.version>4.2.22.Final</netty.version>
        <nimbus-jose.version>10.9.1</nimbus-jose.version>
        <nimbus-oidc.version>11.38.2</nimbus-oidc.version>
        <nullaway.version>0.14.4</nullaway.version>
        <picocli.version>4.7.7</picocli.version>
        <playwright.version>1.62.0</playwright.version>
        <!-- Not newer than the protobuf-java that Boot manages. -->
        <protoc.version>4.36.2</protoc.version>
        <spring-core-test.version>7.0.11</spring-core-test.version>
        <spring-cloud-config.version>5.1.0</spring-cloud-config.version>

        <build-helper-plugin.version>3.6.1</build-helper-plugin.version>
        <exec-plugin.version>3.6.2</exec-plugin.version>
        <flatten-plugin.version>1.8.0</flatten-plugin.version>
        <formatter-plugin.version>2.29.0</formatter-plugin.version>
        <maven-clean-plugin.version>3.5.0</maven-clean-plugin.version>
        <maven-compiler-plugin.version>3.15.0</maven-compiler-plugin.version>
        <maven-dependency-plugin.version>3.11.0</maven-dependency-plugin.version>
        <maven-deploy-plugin.version>3.1.4</maven-deploy-plugin.version>
        <maven-enforcer-plugin.version>3.6.3</maven-enforcer-plugin.version>
        <maven-install-plugin.version>3.1.4</maven-install-plugin.version>
        <maven-jar-plugin.version>3.5.0</maven-jar-plugin.version>
        <maven-javadoc-plugin.version>3.12.0</maven-javadoc-plugin.version>
        <maven-resources-plugin.version>3.5.0</maven-resources-plugin.version>
        <maven-source-plugin.version>3.4.0</maven-source-plugin.version>
        <!-- Earlier ones cannot share tests among JVMs of a newer Java than Maven runs on: 3.6.0 then runs none, and passes. -->
        <maven-surefire-plugin.version>3.6.1</maven-surefire-plugin.version>
        <maven-toolchains-plugin.version>3.2.0</maven-toolchains-plugin.version>
        <protobuf-plugin.version>5.1.12</protobuf-plugin.version>

        <!-- Options that the server's JVM needs; tests and the launcher use the same file (docs/operating/jvm.md). -->
        <roster.jvm.options>"@${maven.multiModuleProjectDirectory}/registry-server/jvm.options"</roster.jvm.options>
        <!-- Tests run most code a few times: a JVM that only begins to optimize it, and collects with one thread, needs half the time.
             With room for classes and compiled code it does not collect the whole heap whenever they grow. -->
        <argLine>${roster.jvm.options} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=200m</argLine>
    </properties>

    <dependencyManagement>
        <dependencies>
            <!-- Ours -->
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
                <artifactId>registry-server</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>registry-server</artifactId>
                <version>${project.version}</version>
                <classifier>exec</classifier>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>registry-test</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>admin-ui</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>benchmarks-eureka-server</artifactId>
                <version>${project.version}</version>
                <classifier>exec</classifier>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>config-server-rival</artifactId>
                <version>${project.version}</version>
                <classifier>exec</classifier>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>inventory-sample</artifactId>
                <version>${project.version}</version>
                <classifier>exec</classifier>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>orders-sample</artifactId>
                <version>${project.version}</version>
                <classifier>exec</classifier>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>startup-bare</artifactId>
                <version>${project.version}</version>
                <classifier>exec</classifier>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>startup-config</artifactId>
                <version>${project.version}</version>
                <classifier>exec</classifier>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>startup-eureka</artifactId>
                <version>${project.version}</version>
                <classifier>exec</classifier>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>startup-eureka-config</artifactId>
                <version>${project.version}</version>
                <classifier>exec</classifier>
            </dependency>
            <dependency>
                <groupId>dev.roster</groupId>
                <artifactId>startup-roster</artifactId>
                <version>${project.version}</version>
                <classifier>exec</classifier>
            </dependency>

            <!-- Of the line for Jackson 3; it reads no YAML here. -->
            <dependency>
                <groupId>com.networknt</groupId>
                <artifactId>json-schema-validator</artifactId>
                <version>${json-schema-validator.version}</version>
                <exclusions>
                    <exclusion>
                        <groupId>tools.jackson.dataformat</groupId>
                        <artifactId>jackson-dataformat-yaml</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>

            <!-- Netty before Boot's list: Atomix needs it and must not bring an old one. -->
            <dependency>
                <groupId>io.netty</groupId>
                <artifactId>netty-bom</artifactId>
                <version>${netty.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-dependencies</artifactId>
                <version>${spring-boot.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <!-- A test compiler, not published for every version of Spring in every copy of Maven Central. -->
            <dependency>
                <groupId>org.springframework</groupId>
                <artifactId>spring-core-test</artifactId>
                <version>${spring-core-test.version}</version>
            </dependency>
            <!-- Only a rival for benchmarks. What Spring Cloud's list names is not in every copy of Maven Central. -->
            <dependency>
                <groupId>org.springframework.cloud</groupId>
                <artifactId>spring-cloud-config-server</artifactId>
                <version>${spring-cloud-config.version}</version>
            </dependency>
            <dependency>
                <groupId>org.springframework.cloud</groupId>
                <artifactId>spring-cloud-config-client</artifactId>
                <version>${spring-cloud-config.version}</version>
            </dependency>
            <dependency>
                <groupId>org.springframework.cloud</groupId>
                <artifactId>spring-cloud-dependencies</artifactId>
                <version>${spring-cloud.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>

            <!-- Atomix, and newer versions of what it declares (docs/internals/decisions/0003-atomix.md) -->
            <dependency>
                <groupId>io.atomix</groupId>
                <artifactId>atomix-cluster</artifactId>
                <version>${atomix.version}</version>
            </dependency>
            <dependency>
                <groupId>io.atomix</groupId>
                <artifactId>atomix-primitive</artifactId>
                <version>${atomix.version}</version>
            </dependency>
            <dependency>
                <groupId>io.atomix</groupId>
                <artifactId>atomix-raft</artifactId>
                <version>${atomix.version}</version>
            </dependency>
            <dependency>
                <groupId>io.atomix</groupId>
                <artifactId>atomix-storage</artifactId>
                <version>${atomix.version}</version>
            </dependency>
            <dependency>
                <groupId>io.atomix</groupId>
                <artifactId>atomix-utils</artifactId>
                <version>${atomix.version}</version>
            </dependency>
            <dependency>
                <groupId>com.esotericsoftware</groupId>
                <artifactId>kryo</artifactId>
                <version>${kryo.version}</version>
            </dependency>
            <dependency>
                <groupId>com.google.guava</groupId>
                <artifactId>guava</artifactId>
                <version>${guava.version}</version>
            </dependency>
            <dependency>
                <groupId>io.github.classgraph</groupId>
                <artifactId>classgraph</artifactId>
                <version>${classgraph.version}</version>
            </dependency>

            <!-- Messages of DNS -->
            <dependency>
                <groupId>dnsjava</groupId>
                <artifactId>dnsjava</artifactId>
                <version>${dnsjava.version}</version>
            </dependency>

            <!-- The commands of the server's jar -->
            <dependency>
                <groupId>info.picocli</groupId>
                <artifactId>picocli</artifactId>
                <version>${picocli.version}</version>
            </dependency>

            <!-- Certificates between members (docs/internals/decisions/0011-join-token.md) -->
            <dependency>
                <groupId>org.bouncycastle</groupId>
                <artifactId>bcpkix-jdk18on</artifactId>
                <version>${bouncycastle.version}</version>
            </dependency>
            <dependency>
                <groupId>org.bouncycastle</groupId>
                <artifactId>bcprov-jdk18on</artifactId>
                <version>${bouncycastle.version}</version>
            </dependency>
            <dependency>
                <groupId>org.bouncycastle</groupId>
                <artifactId>bcutil-jdk18on</artifactId>
                <version>${bouncycastle.version}</version>
            </dependency>

            <!-- Tokens of identity providers: the versions that Spring Security has -->
            <dependency>
                <groupId>com.nimbusds</groupId>
                <artifactId>nimbus-jose-jwt</artifactId>
                <version>${nimbus-jose.version}</version>
            </dependency>
            <dependency>
                <groupId>com.nimbusds</groupId>
                <artifactId>oauth2-oidc-sdk</artifactId>
                <version>${nimbus-oidc.version}</version>
            </dependency>

            <!-- Tests -->
            <dependency>
                <groupId>com.tngtech.archunit</groupId>
                <artifactId>archunit-junit5</artifactId>
                <version>${archunit.version}</version>
            </dependency>
            <dependency>
                <groupId>com.microsoft.playwright</groupId>
                <artifactId>playwright</artifactId>
                <version>${playwright.version}</version>
            </dependency>
            <dependency>
                <groupId>com.deque.html.axe-core</groupId>
                <artifactId>playwright</artifactId>
                <version>${axe.version}</version>
            </dependency>
            <dependency>
                <groupId>com.deque.html.axe-core</groupId>
                <artifactId>dequeutilites</artifactId>
                <version>${axe.version}</version>
            </dependency>
            <dependency>
                <groupId>org.jacoco</groupId>
                <artifactId>org.jacoco.agent</artifactId>
                <version>${jacoco.version}</version>
                <classifier>runtime</classifier>
            </dependency>
            <dependency>
                <groupId>org.jsoup</groupId>
                <artifactId>jsoup</artifactId>
                <version>${jsoup.version}</version>
            </dependency>
            <dependency>
                <groupId>com.marcnuri.helm-java</groupId>
                <artifactId>helm-java</artifactId>
                <version>${helm-java.version}</version>
            </dependency>
            <dependency>
                <groupId>io.fabric8</groupId>
                <artifactId>kubernetes-model-apps</artifactId>
                <version>${kubernetes-model.version}</version>
            </dependency>
            <dependency>
                <groupId>io.fabric8</groupId>
                <artifactId>kubernetes-model-core</artifactId>
                <version>${kubernetes-model.version}</version>
            </dependency>
            <dependency>
                <groupId>io.fabric8</groupId>
                <artifactId>kubernetes-model-networking</artifactId>
                <version>${kubernetes-model.version}</version>
            </dependency>
            <dependency>
                <groupId>io.fabric8</groupId>
                <artifactId>kubernetes-model-policy</artifactId>
                <version>${kubernetes-model.version}</version>
            </dependency>
            <dependency>
                <groupId>org.openjdk.jmh</groupId>
                <artifactId>jmh-core</artifactId>
                <version>${jmh.version}</version>
            </dependency>
            <dependency>
                <groupId>org.openjdk.jmh</groupId>
                <artifactId>jmh-generator-annprocess</artifactId>
                <version>${jmh.version}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <build>
        <pluginManagement>
            <plugins>
                <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>build-helper-maven-plugin</artifactId>
                    <version>${build-helper-plugin.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-clean-plugin</artifactId>
                    <version>${maven-clean-plugin.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-resources-plugin</artifactId>
                    <version>${maven-resources-plugin.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-jar-plugin</artifactId>
                    <version>${maven-jar-plugin.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-install-plugin</artifactId>
                    <version>${maven-install-plugin.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-deploy-plugin</artifactId>
                    <version>${maven-deploy-plugin.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>exec-maven-plugin</artifactId>
                    <version>${exec-plugin.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.springframework.boot</groupId>
                    <artifactId>spring-boot-maven-plugin</artifactId>
                    <version>${spring-boot.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-failsafe-plugin</artifactId>
                    <version>${maven-surefire-plugin.version}</version>
                    <configuration>
                        <trimStackTrace>false</trimStackTrace>
                        <systemPropertyVariables>
                            <!-- Servers that tests start are unpacked here once, and start in half the time. -->
                            <roster.server.unpack-to>${maven.multiModuleProjectDirectory}/registry-server/target/unpacked</roster.server.unpack-to>
                        </systemPropertyVariables>
                    </configuration>
                    <executions>
                        <execution>
                            <goals>
                                <goal>integration-test</goal>
                                <goal>verify</goal>
                            </goals>
                        </execution>
                    </executions>
                </plugin>
            </plugins>
        </pluginManagement>
        <plugins>
            <!-- Versions, duplicates -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-enforcer-plugin</artifactId>
                <version>${maven-enforcer-plugin.version}</version>
                <executions>
                    <execution>
                        <id>rules</id>
                        <goals>
                            <goal>enforce</goal>
                        </goals>
                        <configuration>
                            <rules>
                                <requireMavenVersion>
                                    <version>[3.9.6,)</version>
                                    <message>Use the wrapper: ./mvnw</message>
                                </requireMavenVersion>
                                <requireJavaVersion>
                                    <version>[17,)</version>
                                    <message>Maven itself needs JDK 17 or newer; the build then finds a JDK 25 by itself.</message>
                                </requireJavaVersion>
                                <banDuplicatePomDependencyVersions/>
                                <externalRules>
                                    <location>${maven.multiModuleProjectDirectory}/build/vulnerable-versions.xml</location>
                                </externalRules>
                                <bannedDependencies>
                                    <message>Old versions that Atomix declares, and the second server engine, stay out.</message>
                                    <excludes>
                                        <exclude>com.google.guava:guava:(,33)</exclude>
                                        <exclude>org.springframework.boot:spring-boot-starter-undertow</exclude>
                                        <exclude>commons-logging:commons-logging:(,1.3)</exclude>
                                        <exclude>org.projectlombok:lombok</exclude>
                                    </excludes>
                                </bannedDependencies>
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>

            <!-- One JDK 25 compiles and tests everything, whatever runs Maven. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-toolchains-plugin</artifactId>
                <version>${maven-toolchains-plugin.version}</version>
                <configuration>
                    <version>[${roster.toolchain.jdk},)</version>
                    <discoverToolchains>true</discoverToolchains>
                </configuration>
                <executions>
                    <execution>
                        <!-- The id is what the error line shows on a machine without one; the plugin's own words help nobody. -->
                        <id>needs a JDK ${roster.toolchain.jdk} or newer: install one, or set JAVA_${roster.toolchain.jdk}_HOME to one</id>
                        <goals>
                            <goal>select-jdk-toolchain</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>

            <!-- Formatter drift: './mvnw formatter:format' repairs it -->
            <plugin>
                <groupId>net.revelc.code.formatter</groupId>
                <artifactId>formatter-maven-plugin</artifactId>
                <version>${formatter-plugin.version}</version>
                <configuration>
                    <configFile>${maven.multiModuleProjectDirectory}/build/formatter.xml</configFile>
                    <compilerSource>25</compilerSource>
                    <compilerCompliance>25</compilerCompliance>
                    <compilerTargetPlatform>25</compilerTargetPlatform>
                    <lineEnding>LF</lineEnding>
                    <skipCssFormatting>true</skipCssFormatting>
                    <skipHtmlFormatting>true</skipHtmlFormatting>
                    <skipJsFormatting>true</skipJsFormatting>
                    <skipJsonFormatting>true</skipJsonFormatting>
                    <skipXmlFormatting>true</skipXmlFormatting>
                </configuration>
                <executions>
                    <execution>
                        <id>check</id>
                        <phase>process-sources</phase>
                        <goals>
                            <goal>validate</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>

            <!-- Compiler warnings, Error Prone, NullAway: all are errors -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <version>${maven-compiler-plugin.version}</version>
                <configuration>
                    <parameters>true</parameters>
                    <fork>true</fork>
                    <showWarnings>true</showWarnings>
                    <failOnWarning>${roster.fail-on-warning}</failOnWarning>
                    <compilerArgs>
                        <!-- A compiler ends before its own code is worth optimizing: without that it needs little more than half the time. -->
                        <arg>-J-XX:TieredStopAtLevel=1</arg>
                        <arg>-J-XX:+UseSerialGC</arg>
                        <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                        <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                        <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                        <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                        <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                        <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                        <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                        <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                        <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                        <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                        <arg>-J--sun-misc-unsafe-memory-access=allow</arg>
                        <arg>-Xlint:all,-processing,-classfile,-options,-path</arg>
                        <arg>-XDcompilePolicy=simple</arg>
                        <arg>--should-stop=ifError=FLOW</arg>
                        <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                        <arg>${roster.errorprone}</arg>
                    </compilerArgs>
                    <annotationProcessorPaths>
                        <path>
                            <groupId>com.google.errorprone</groupId>
                            <artifactId>error_prone_core</artifactId>
                            <version>${errorprone.version}</version>
                        </path>
                        <path>
                            <groupId>com.uber.nullaway</groupId>
                            <artifactId>nullaway</artifactId>
                            <version>${nullaway.version}</version>
                        </path>
                        <path>
                            <groupId>org.springframework.boot</groupId>
                            <artifactId>spring-boot-configuration-processor</artifactId>
                            <version>${spring-boot.version}</version>
                        </path>
                    </annotationProcessorPaths>
                </configuration>
                <executions>
                    <execution>
                        <id>default-testCompile</id>
                        <configuration>
                            <release>${roster.toolchain.jdk}</release>
                            <compilerArgs combine.self="override">
                                <arg>-J-XX:TieredStopAtLevel=1</arg>
                                <arg>-J-XX:+UseSerialGC</arg>
                                <arg>-Xlint:all,-processing,-classfile,-options,-path,-serial,-try</arg>
                            </compilerArgs>
                            <proc>none</proc>
                        </configuration>
                    </execution>
                </executions>
            </plugin>

            <!-- Undeclared, unused and duplicate dependencies -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <version>${maven-dependency-plugin.version}</version>
                <configuration>
                    <failOnWarning>${roster.fail-on-warning}</failOnWarning>
                    <ignoreNonCompile>true</ignoreNonCompile>
                    <ignoredUnusedDeclaredDependencies>
                        <!-- Starters have no classes: what they bring is used by auto-configuration. -->
                        <ignoredUnusedDeclaredDependency>org.springframework.boot:spring-boot-starter*</ignoredUnusedDeclaredDependency>
                        <ignoredUnusedDeclaredDependency>org.springframework.cloud:spring-cloud-starter*</ignoredUnusedDeclaredDependency>
                        <!-- Annotations are not in byte code when their retention is SOURCE or CLASS. -->
                        <ignoredUnusedDeclaredDependency>org.jspecify:jspecify</ignoredUnusedDeclaredDependency>
                    </ignoredUnusedDeclaredDependencies>
                    <ignoredUsedUndeclaredDependencies combine.children="append">
                        <!-- A starter is declared for the set of Spring's modules that it brings. -->
                        <ignoredUsedUndeclaredDependency>org.springframework:spring-*</ignoredUsedUndeclaredDependency>
                        <ignoredUsedUndeclaredDependency>org.springframework.boot:spring-boot*</ignoredUsedUndeclaredDependency>
                        <ignoredUsedUndeclaredDependency>org.springframework.security:spring-security-*</ignoredUsedUndeclaredDependency>
                        <!-- Test libraries come as one set with spring-boot-starter-test. -->
                        <ignoredUsedUndeclaredDependency>org.assertj:assertj-core</ignoredUsedUndeclaredDependency>
                        <ignoredUsedUndeclaredDependency>org.junit.jupiter:*</ignoredUsedUndeclaredDependency>
                        <ignoredUsedUndeclaredDependency>org.junit.platform:*</ignoredUsedUndeclaredDependency>
                        <ignoredUsedUndeclaredDependency>com.tngtech.archunit:*</ignoredUsedUndeclaredDependency>
                        <!-- Comes with Spring Boot; tests look at what is logged. -->
                        <ignoredUsedUndeclaredDependency>ch.qos.logback:*</ignoredUsedUndeclaredDependency>
                    </ignoredUsedUndeclaredDependencies>
                    <ignoredNonTestScopedDependencies>
                        <ignoredNonTestScopedDependency>ch.qos.logback:*</ignoredNonTestScopedDependency>
                    </ignoredNonTestScopedDependencies>
                </configuration>
                <executions>
                    <execution>
                        <id>declared</id>
                        <goals>
                            <goal>analyze-only</goal>
                            <goal>analyze-duplicate</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>

            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <version>${maven-surefire-plugin.version}</version>
                <configuration>
                    <trimStackTrace>false</trimStackTrace>
                </configuration>
            </plugin>

            <!-- A published pom has no parent and manages no version of others, so the application's own Boot decides them. -->
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>flatten-maven-plugin</artifactId>
                <version>${flatten-plugin.version}</version>
                <configuration>
                    <skip>${roster.unpublished}</skip>
                    <flattenMode>ossrh</flattenMode>
                    <outputDirectory>${project.build.directory}</outputDirectory>
                    <flattenedPomFilename>published.pom</flattenedPomFilename>
                    <pomElements>
                        <profiles>remove</profiles>
                    </pomElements>
                </configuration>
                <executions>
                    <execution>
                        <id>published-pom</id>
                        <phase>verify</phase>
                        <goals>
                            <goal>flatten</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
            <!-- So nobody needs this pom itself. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-install-plugin</artifactId>
                <inherited>false</inherited>
                <configuration>
                    <skip>true</skip>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-deploy-plugin</artifactId>
                <inherited>false</inherited>
                <configuration>
                    <skip>true</skip>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- Sources and Javadoc beside the jars, for 'bin/roster install'. -->
        <profile>
            <id>packages</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-source-plugin</artifactId>
                        <version>${maven-source-plugin.version}</version>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>jar-no-fork</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-javadoc-plugin</artifactId>
                        <version>${maven-javadoc-plugin.version}</version>
                        <configuration>
                            <doclint>all,-missing</doclint>
                            <quiet>true</quiet>
                            <use>false</use>
                            <detectJavaApiLink>false</detectJavaApiLink>
                            <detectOfflineLinks>false</detectOfflineLinks>
                            <!-- They would add 4 MB to each jar. -->
                            <additionalOptions>--no-fonts</additionalOptions>
                            <additionalJOptions>
                                <option>-J-XX:TieredStopAtLevel=1</option>
                                <option>-J-XX:+UseSerialGC</option>
                            </additionalJOptions>
                        </configuration>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>jar</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <!-- Rivals that benchmarks run beside ours, each with a class path of its own; no other build needs them. -->
        <profile>
            <id>rivals</id>
            <modules>
                <module>benchmarks/config-server</module>
                <module>benchmarks/eureka-server</module>
                <module>benchmarks/startup</module>
            </modules>
        </profile>
        <!-- An answer in minutes for a change in one feature of the server: its tests and the rules of packages, no others. -->
        <profile>
            <id>feature</id>
            <activation>
                <property>
                    <name>feature</name>
                </property>
            </activation>
            <properties>
                <test>dev/roster/server/**/${feature}/**,ArchitectureTest</test>
                <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
            </properties>
        </profile>
        <!-- Seconds instead of minutes while writing, and for the run command: compiles and packages, checks nothing. -->
        <profile>
            <id>quick</id>
            <activation>
                <property>
                    <name>quick</name>
                </property>
            </activation>
            <properties>
                <skipTests>true</skipTests>
                <maven.test.skip>true</maven.test.skip>
                <enforcer.skip>true</enforcer.skip>
                <formatter.skip>true</formatter.skip>
                <mdep.analyze.skip>true</mdep.analyze.skip>
                <roster.errorprone>-XDroster.quick=true</roster.errorprone>
            </properties>
        </profile>
        <profile>
            <id>checked</id>
            <activation>
                <property>
                    <name>!quick</name>
                </property>
            </activation>
            <properties>
                <roster.errorprone>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-sources/protobuf/.* -Xep:NullAway:ERROR -Xep:RequireExplicitNullMarking:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true</roster.errorprone>
            </properties>
        </profile>
    </profiles>
</project>
