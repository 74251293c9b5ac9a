apiVersion: v1
kind: Config
clusters:
- name: kubernetes
  cluster: { server: "https://172.18.0.2:6443" }
contexts:
- name: ben
  context: { cluster: kubernetes, user: ben }
current-context: ben
users:
- name: ben
  user:
    client-certificate-data: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSHBNSUd5b0FNQ0FRSUNDUUYwYUdVZ2EyVjVJREFOQmdrcWhraUc5dzBCQVFzRkFEQVZNUk13RVFZRFZRUUQKREFwcmRXSmxjbTVsZEdWek1CNFhEVEkwTVRJd01UQTVNREF3TUZvWERUSTFNVEl3TVRBNU1EQXdNRm93SkRFVQpNQklHQTFVRUNnd0xZWE4wY205dWIyMWxjbk14RERBS0JnTlZCQU1NQTJKbGJqQTBNQTBHQ1NxR1NJYjNEUUVCCkFRVUFBeU1BZEdobElHdGxlU0J2WmlCaVpXNHNJSGRvYnlCc2IyOXJjeUJoZENCV1pXNTFjekFOQmdrcWhraUcKOXcwQkFRc0ZBQU1qQUhSb1pTQnJaWGtnYjJZZ1ltVnVMQ0IzYUc4Z2JHOXZhM01nWVhRZ1ZtVnVkWE09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    client-key-data: bm90aGluZyB0byBzZWUgaGVyZQ==
