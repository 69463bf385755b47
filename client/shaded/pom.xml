<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorumkeep</groupId>
    <artifactId>quorumkeep-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>quorumkeep-client-shaded</artifactId>
  <description>The client and its adapters with a private copy of gRPC and protobuf, so that they work in any build.</description>
  <dependencies>
    <!-- Optional, so that applications do not inherit what is already in the jar. -->
    <dependency>
      <groupId>io.quorumkeep</groupId>
      <artifactId>quorumkeep-client-adapters</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <!-- Only for the Javadoc. -->
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-observation</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.google.crypto.tink</groupId>
      <artifactId>tink</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Or a second build would shade the result of the first. -->
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <exclude>org.slf4j:*</exclude>
                  <exclude>org.jspecify:*</exclude>
                  <!-- Annotations that nothing reads at run time. -->
                  <exclude>*:*annotations</exclude>
                  <exclude>com.google.code.findbugs:jsr305</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>**/*.proto</exclude>
                    <exclude>**/module-info.class</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <!-- These name classes by their original packages. -->
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                    <exclude>META-INF/*.versions.properties</exclude>
                    <exclude>META-INF/services/reactor.*</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>com.google.api.grpc:proto-google-common-protos</artifact>
                  <includes>
                    <include>com/google/api/*</include>
                    <include>com/google/rpc/*</include>
                  </includes>
                </filter>
              </filters>
              <relocations>
                <relocation>
                  <pattern>com.google.</pattern>
                  <shadedPattern>io.quorumkeep.shaded.com.google.</shadedPattern>
                  <excludes>
                    <!-- The adapters implement the interfaces of the application's Tink. -->
                    <exclude>com.google.crypto.tink.**</exclude>
                  </excludes>
                </relocation>
                <relocation>
                  <pattern>io.grpc.</pattern>
                  <shadedPattern>io.quorumkeep.shaded.io.grpc.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.perfmark.</pattern>
                  <shadedPattern>io.quorumkeep.shaded.io.perfmark.</shadedPattern>
                </relocation>
                <!-- Netty derives the names of its native libraries from its package. -->
                <relocation>
                  <pattern>META-INF/native/libio_grpc_</pattern>
                  <shadedPattern>META-INF/native/libio_quorumkeep_shaded_io_grpc_</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>META-INF/native/io_grpc_</pattern>
                  <shadedPattern>META-INF/native/io_quorumkeep_shaded_io_grpc_</shadedPattern>
                </relocation>
              </relocations>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Automatic-Module-Name>io.quorumkeep.client</Automatic-Module-Name>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- This module has no sources of its own. -->
            <id>sources</id>
            <goals>
              <goal>run</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <target>
                <property name="sources" value="${project.build.directory}/${project.build.finalName}-sources.jar"/>
                <delete file="${sources}"/>
                <zip destfile="${sources}" modificationtime="2026-01-01T00:00:00Z">
                  <fileset dir="${project.basedir}/../library/src/main/java"/>
                  <fileset dir="${project.basedir}/../adapters/src/main/java"/>
                  <fileset dir="${project.basedir}/../../proto/common/src/main/java"/>
                  <fileset dir="${project.basedir}/../../proto/api/target/generated-sources/protobuf"/>
                </zip>
                <attachartifact classifier="sources" file="${sources}" type="jar"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <sourcepath>${project.basedir}/../library/src/main/java;${project.basedir}/../adapters/src/main/java</sourcepath>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
