# A cluster of 3,000 nodes on Amazon EC2. Read "belt help fleet" first: these machines cost a lot.
# Preview it without credentials: belt up large --plan
cluster: large
provider: aws

machines:
  - name: manager[1:3]
    role: manager
    availability: drain    # managers run no tasks
    size: m5.xlarge
  - name: worker[1:2997]
    size: t3.small
    options: {zone: "a,b,c"}

stack: compose.yaml
