CREATE TABLE users (id uuid PRIMARY KEY, name text);
CREATE TABLE grants (user_id uuid PRIMARY KEY, workspace text);
CREATE TABLE outbox (user_id uuid PRIMARY KEY);
