plugins {
    java
}

repositories {
    mavenLocal()
    mavenCentral()
}

dependencies {
    testImplementation(platform("dev.ordeal:ordeal-bom:0.1.0-SNAPSHOT"))
    testImplementation("dev.ordeal:systems")
    testImplementation("org.junit.jupiter:junit-jupiter:6.1.3")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher:6.1.3")
    testImplementation("org.testcontainers:testcontainers-junit-jupiter:2.0.5")
    testImplementation("redis.clients:jedis:8.0.2")
}

tasks.test {
    useJUnitPlatform()
    // Repeats a trial: gradle test -Dordeal.seed=42
    systemProperties(providers.systemPropertiesPrefixedBy("ordeal.").get())
    systemProperties(providers.systemPropertiesPrefixedBy("idempotent").get())
    testLogging.setExceptionFormat("full")
}
