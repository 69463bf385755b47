<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorumkeep</groupId>
    <artifactId>quorumkeep-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>quorumkeep-api</artifactId>
  <description>The schema of the public API, and the code generated from it.</description>
  <dependencies>
    <dependency>
      <groupId>com.google.api.grpc</groupId>
      <artifactId>proto-google-common-protos</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-protobuf</artifactId>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- All sources here are generated, so Error Prone would report nothing. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <proc>none</proc>
          <compilerArgs combine.self="override"/>
          <annotationProcessorPaths combine.self="override"/>
        </configuration>
      </plugin>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <ignoreProjectDependencies>false</ignoreProjectDependencies>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- What other languages generate from. Every protoc brings google/protobuf itself. -->
            <id>schema-archive</id>
            <goals>
              <goal>run</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <target>
                <property name="schema" value="${project.build.directory}/schema"/>
                <!-- The documented path, which users have in their scripts. -->
                <property location="${project.basedir}/../target/quorumkeep-schema.tar.gz" name="archive"/>
                <mkdir dir="${project.basedir}/../target"/>
                <delete dir="${schema}"/>
                <delete file="${archive}"/>
                <copy encoding="UTF-8" todir="${schema}">
                  <fileset dir="${project.basedir}/src/main/proto" includes="quorumkeep/v1/*.proto"/>
                  <filterchain>
                    <replacestring from="option java_package" to="option go_package = &quot;quorumkeep/v1;quorumkeepv1&quot;; option java_package"/>
                  </filterchain>
                </copy>
                <unzip dest="${schema}" src="${com.google.api.grpc:proto-google-common-protos:jar}">
                  <patternset includes="google/api/annotations.proto google/api/http.proto google/rpc/status.proto google/rpc/error_details.proto"/>
                </unzip>
                <copy file="${project.basedir}/../../LICENSE" todir="${schema}"/>
                <touch millis="1767225600000">
                  <fileset dir="${schema}"/>
                </touch>
                <tar compression="gzip" destfile="${archive}">
                  <tarfileset dir="${schema}" includes="LICENSE **/*.proto" prefix="schema"/>
                </tar>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
