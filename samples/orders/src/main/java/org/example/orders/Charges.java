package org.example.orders;

import org.springframework.data.repository.CrudRepository;

interface Charges extends CrudRepository<Charge, String> {}
