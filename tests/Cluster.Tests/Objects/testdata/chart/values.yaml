port: 80
legacy: false
