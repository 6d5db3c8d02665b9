create table if not exists charges (id varchar(64) primary key, order_id varchar(64) not null);
