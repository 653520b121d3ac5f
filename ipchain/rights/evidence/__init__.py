"""Rules for proof to third parties: certificates for goods, and deposits of documents."""
