{
  "apiVersion": "apiserver.config.k8s.io/v1",
  "kind": "EncryptionConfiguration",
  "resources": [
    {
      "resources": [
        "secrets"
      ],
      "providers": [
        {
          "secretbox": {
            "keys": [
              {
                "name": "key-19700121-af83b4",
                "secret": "bpnaptqmBDdofOh5wbeQ2V/f8u7Ft/uh1nDV/EXfmp4="
              }
            ]
          }
        },
        {
          "identity": {}
        }
      ]
    }
  ]
}
