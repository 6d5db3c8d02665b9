create table if not exists charges (id identity primary key, order_id varchar(64) not null);
