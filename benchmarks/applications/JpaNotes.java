package org.example.notes;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Stores the path of each request, with Spring Boot and JPA. */
@SpringBootApplication
@RestController
public class JpaNotes {
  @Entity(name = "notes")
  public static class Note {
    @Id String id;
  }

  private final EntityManager entities;

  JpaNotes(EntityManager entities) {
    this.entities = entities;
  }

  @PostMapping("/{id}")
  @Transactional
  public void add(@PathVariable("id") String id) {
    Note note = new Note();
    note.id = id;
    entities.persist(note);
  }

  public static void main(String[] url) {
    SpringApplication.run(JpaNotes.class, "--spring.datasource.url=" + url[0]);
  }
}
