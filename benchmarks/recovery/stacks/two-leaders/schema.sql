CREATE TABLE subscriptions (id serial PRIMARY KEY, plan text, billed boolean DEFAULT false);
CREATE TABLE invoices (subscription int, node text);
CREATE TABLE task (owner text, seen timestamptz);
INSERT INTO task VALUES ('', '-infinity');
